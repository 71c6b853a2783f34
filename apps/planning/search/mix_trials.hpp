// MixTrials runs the simulations that decide whether a mix of agents meets the goals. A mix has a
// number of agents for each class and site (see offers.hpp).
//
// A case is either the scenario with the loss of one failure domain, or the unchanged scenario. A
// mix is good if enough seeds meet the goals in every case.
//
//  1. A mix is rejected for good as soon as too many seeds miss the goals in any one case.
//  2. screen() runs only the cases and seeds that are most likely to miss, so a mix that passes it
//     may still be bad. confirm() runs all cases with all seeds.
//  3. No seed runs twice in one case, and the results do not depend on the number of processes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/questions/goal_runs.hpp"
#include "planning/questions/question.hpp"
#include "planning/search/even_spread.hpp"

namespace meseta::planning {

class MixTrials {
 public:
  struct Case {
    // The name of the lost failure domain, or empty for the case in which nothing is lost.
    std::string domain;
    std::vector<std::uint32_t> agents;  // The indices of the lost agents.
    GoalRuns runs = {};
  };
  struct Tried {
    // The cases, from the largest lost domain to the smallest. The case without a loss is last.
    std::vector<Case> cases;
    // The index of the case that caused the mix to be rejected, if it was rejected.
    std::optional<std::size_t> missed;
    bool confirmed = false;  // True if the mix has passed with all cases and all seeds.
  };

  // `question` and `offers` must outlive this object. `seeds_needed` is the number of seeds that
  // must meet the goals in each case. If it is 0, no mix is ever rejected.
  MixTrials(const Question& question, const Offers& offers, Seeds seeds,
            std::uint64_t seeds_needed);

  [[nodiscard]] Result<bool> screen(const Mix& placed) { return run(placed, false); }
  [[nodiscard]] Result<bool> confirm(const Mix& placed) { return run(placed, true); }

  [[nodiscard]] const std::map<Mix, Tried>& tried() const { return tried_; }
  [[nodiscard]] bool has_missed(const Mix& placed) const;
  // Returns the failure cases to simulate for a mix, with no runs yet, in the order of
  // Tried::cases.
  [[nodiscard]] std::vector<Case> cases_of(const Mix& placed) const;
  // Returns the case that caused the mix to be rejected. If the mix was not rejected, returns the
  // case with the most failed seeds, and among equal cases the case with the worst measured values.
  [[nodiscard]] const Case& worst_case(const Mix& placed) const;
  // Returns the plan that simulates the mix with one failure case and one seed.
  [[nodiscard]] RunPlan plan_of(const Mix& placed, const Case& one, std::uint64_t seed) const;
  // Returns true if the scenario has its own faults that lose a whole domain or class. In a case
  // with a lost domain, that loss replaces these faults.
  [[nodiscard]] bool replaces_faults() const;

 private:
  [[nodiscard]] Result<bool> run(const Mix& placed, bool thorough);
  // Runs the case with the first `count` entries of `seeds_`, skipping the seeds that have already
  // run. Stops as soon as too many seeds have missed a goal.
  [[nodiscard]] Result<void> add_runs(const Mix& placed, Case& one, std::size_t count);

  const Question& question_;
  const Offers& offers_;
  EvenSpread spread_;
  std::uint64_t misses_max_;
  // The seeds in the order in which they are run. Seeds that have recently missed the goals come
  // first.
  std::vector<std::uint64_t> seeds_;
  // The failure domains whose loss has caused a mix to be rejected, with the most recent first.
  std::vector<std::string> suspects_;
  std::map<Mix, Tried> tried_;
};

}  // namespace meseta::planning
