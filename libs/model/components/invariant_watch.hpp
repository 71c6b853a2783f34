// InvariantWatch is the check of a custom policy's invariants. It reports when they cease to hold,
// and not again until they have held in between.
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

  // The invariants must outlive this.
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
