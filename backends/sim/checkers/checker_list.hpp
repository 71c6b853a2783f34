// CheckerList is a list of checkers that passes each event only to the checkers that watch it.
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

  // Adds a checker, which must outlive the list. Adding more than kMax checkers fails a CHECK.
  void add(Checker& checker);

  // Calls Checker::handled() with these arguments on each checker that watches the event, in the
  // order in which the checkers were added.
  void show(const Handled& what, std::span<const Want> wants, Time now) const;

  [[nodiscard]] const std::vector<Checker*>& all() const { return all_; }

 private:
  std::vector<Checker*> all_;
  // For each index from EventFilter::place(), a mask with one bit for each checker that watches it.
  std::array<std::uint32_t, EventFilter::kSize> watchers_{};
};

using Audience [[deprecated("use CheckerList")]] = CheckerList;

}  // namespace meseta
