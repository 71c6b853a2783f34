// InvariantWatch checks the invariants of a custom policy. It reports a violation once, and reports
// again only if a check in between has found all invariants satisfied.
#pragma once

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

#include "model/workload/invariants.hpp"

namespace meseta {

class InvariantWatch {
 public:
  using Report = std::function<void(const std::string& what)>;

  // `invariants` must outlive this object.
  InvariantWatch(const Invariants& invariants, Report report)
      : invariants_(invariants), report_(std::move(report)) {}

  void look() {
    std::string what = invariants_.violated();
    if (std::exchange(violated_, !what.empty()) || what.empty()) return;
    std::replace_if(
        what.begin(), what.end(), [](unsigned char c) { return c < ' '; }, ' ');
    report_(what);
  }

 private:
  const Invariants& invariants_;
  Report report_;
  bool violated_ = false;
};

}  // namespace meseta
