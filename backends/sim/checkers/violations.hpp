// Violations is the list of the violations that checkers have found. It counts all of them, and
// keeps the texts of the first kKeptMax.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class Violations {
 public:
  static constexpr std::size_t kKeptMax = 100;

  // `start` is the time at which the run begins. The texts show times as seconds since then.
  explicit Violations(Time start) : start_(start) {}

  // Records a violation. Pass an invalid `node` if the violation concerns several nodes.
  void add(Time now, NodeId node, const std::string& what);

  [[nodiscard]] std::uint64_t found() const { return found_; }
  // Returns one line for each kept violation, such as `at 12.5s node 7: what`, in the order in
  // which they were found. If more violations were found than are kept, a last line says how many
  // more.
  [[nodiscard]] std::vector<std::string> texts() const;

 private:
  Time start_;
  std::uint64_t found_ = 0;
  std::vector<std::string> kept_;
};

}  // namespace meseta
