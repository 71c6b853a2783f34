// GoalMixSearch looks for the cheapest mix of classes with which enough seeds meet the goals.
//
//  1. The present mix is doubled until it is good, and each class is tried alone.
//  2. Each good mix is cut down by bisection, class by class.
//  3. The largest mixes that are cheaper than the best one run. If more agents never hurt, a miss
//     rules out all smaller mixes too.
//  4. All mixes run, from the cheapest upwards. That gives a bound without this assumption.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "planning/questions/goal_runs.hpp"
#include "planning/questions/question.hpp"
#include "planning/search/mix_queue.hpp"

namespace meseta::planning {

class GoalMixSearch {
 public:
  struct Options {
    std::uint64_t seeds_needed = 1;
    std::size_t mixes_max = 1;
  };
  struct Found {
    std::optional<Mix> mix;
    Int128 bound = 0;
    Int128 assumed_bound = 0;  // If more agents never make the goals harder to meet.
    std::map<Mix, GoalRuns> tried;
  };

  // The columns of `choice` are the classes. The question must outlive the search.
  GoalMixSearch(const Question& question, Covering choice, Options options);

  [[nodiscard]] Result<Found> run();

 private:
  [[nodiscard]] bool exhausted() const { return found_.tried.size() >= options_.mixes_max; }
  [[nodiscard]] Int128 ceiling() const;
  [[nodiscard]] bool is_good(const GoalRuns& runs) const;
  // Also false for a mix that could not run any more.
  [[nodiscard]] Result<bool> passes(const Mix& mix);
  [[nodiscard]] Result<void> cut_down(Mix mix);
  [[nodiscard]] const Mix* larger_miss(const Mix& mix) const;
  [[nodiscard]] Mix grown(Mix mix, std::size_t of_class, Int128 money) const;
  [[nodiscard]] Result<void> start();
  [[nodiscard]] Result<void> try_largest();
  [[nodiscard]] Result<void> try_cheapest();

  const Question& question_;
  Covering choice_;
  Options options_;
  std::uint32_t guess_max_;           // Agents of a class in a mix that is only a guess.
  std::vector<std::uint64_t> seeds_;  // Those that have missed are first.
  Found found_;
};

}  // namespace meseta::planning
