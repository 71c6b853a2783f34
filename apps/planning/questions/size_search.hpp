// SizeSearch finds the first value of a setting with which enough seeds meet the goals.
//
//  1. A search with a single seed finds a value near the answer.
//  2. A search with all seeds continues from that value. A value is rejected as soon as too many
//     seeds have missed the goals, and seeds that have missed before run first.
//  3. All remaining seeds run with the answer and with the value before the answer.
//
// No seed runs twice with the same value. Results are counted in the order in which the runs
// started, and results after the deciding run are discarded. So the answer does not depend on the
// number of parallel processes.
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
    // If this value gives so few agents that the scenario is invalid, this is the error message and
    // `runs` is empty.
    std::string invalid;
  };

  // `question` and `setting` must outlive the search. `needed` is the number of seeds that must
  // meet the goals, and must be at least 1.
  SizeSearch(const Question& question, const Setting& setting, std::uint64_t needed);

  // Runs the search and returns the index of the value that was found. Returns nullopt if even the
  // last value of the range misses the goals.
  [[nodiscard]] Result<std::optional<std::int64_t>> run();
  // Tries each value in order from the first, until a value meets the goals. bound() then returns
  // the index of that value. Call this after run().
  [[nodiscard]] Result<void> prove();
  // Returns the lowest index that the runs have not ruled out. Unlike the result of run(), this
  // bound does not assume that higher indices make the goals easier to meet.
  [[nodiscard]] std::int64_t bound() const;

  [[nodiscard]] const std::map<std::int64_t, Tried>& tried() const { return tried_; }

 private:
  struct Criterion {
    std::uint64_t seeds;  // The number of seeds to run, taken from the front of `order_`.
    // The number of seeds that may miss the goals. Testing stops when more seeds have missed.
    std::uint64_t misses;
  };

  [[nodiscard]] Result<bool> passes(std::int64_t index, Criterion demanded);

  const Question& question_;
  const Setting& setting_;
  std::uint64_t needed_;
  // The seeds in the order in which they are run. Seeds that have missed the goals come first.
  std::vector<std::uint64_t> order_;
  std::map<std::int64_t, Tried> tried_;
};

}  // namespace meseta::planning
