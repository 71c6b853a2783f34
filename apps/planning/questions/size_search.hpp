// SizeSearch finds the first value of a setting with which enough seeds meet the goals.
//
//  1. One seed finds a value near the answer.
//  2. From there all seeds decide. A value is given up as soon as too many have missed, and seeds
//     that have missed before run first.
//  3. All seeds run with the answer, and with the value before it.
//
// No seed runs twice with one value. Results count in the order of their start, and those after the
// deciding one are dropped, so the number of processes changes nothing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/questions/goal_runs.hpp"
#include "planning/questions/setting.hpp"

namespace meseta::planning {

class SizeSearch {
 public:
  struct Tried {
    GoalRuns runs;
    std::uint32_t agents = 0;
    std::string invalid;  // Why the scenario cannot run with so few agents. Then it has no runs.
  };

  // Both must outlive the search. `needed`: the number of good seeds, at least 1.
  SizeSearch(const Question& question, const Setting& setting, std::uint64_t needed);

  // The index of the answer. None if the last value is not enough.
  [[nodiscard]] Result<std::optional<std::int64_t>> run();
  // After run(): tries each value from the first on, until one is enough. That is then bound().
  [[nodiscard]] Result<void> prove();
  // The first index that no runs have ruled out. It rests on no assumption.
  [[nodiscard]] std::int64_t bound() const;

  [[nodiscard]] const std::map<std::int64_t, Tried>& tried() const { return tried_; }

 private:
  struct Demanded {
    std::uint64_t seeds;   // The first so many of `order_`.
    std::uint64_t misses;  // With more than these, it stops.
  };

  [[nodiscard]] Result<bool> passes(std::int64_t index, Demanded demanded);

  const Question& question_;
  const Setting& setting_;
  std::uint64_t needed_;
  std::vector<std::uint64_t> order_;  // Of the seeds.
  std::map<std::int64_t, Tried> tried_;
};

}  // namespace meseta::planning
