// CheckerList is a list of checkers that shows each of them only the events it watches.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "backends/sim/checkers/checker.hpp"

namespace meseta {

class CheckerList {
 public:
  static constexpr std::size_t kMax = 32;

  // The checker must outlive this. There may be at most kMax (CHECKed).
  void add(Checker& checker);

  // In the order in which they were added. `what` and `now` as Checker::handled has them.
  void show(const Handled& what, std::span<const Want> wants, Time now) const;

  [[nodiscard]] const std::vector<Checker*>& all() const { return all_; }

 private:
  std::vector<Checker*> all_;
  // By EventFilter::place(), a bit for each checker.
  std::array<std::uint32_t, EventFilter::kSize> watchers_{};
};

using Audience [[deprecated("use CheckerList")]] = CheckerList;

}  // namespace meseta
