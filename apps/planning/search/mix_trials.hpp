// MixTrials is the simulations that decide whether a placed mix meets the goals.
//
// A case is the scenario with the loss of one failure domain, or the scenario as it is. A mix is
// good if enough seeds meet the goals in every case.
//
//  1. A miss is final: in one case, more seeds have missed than are allowed to.
//  2. screen() runs only the cases and seeds that are most likely to miss, so its pass is a guess.
//     confirm() runs them all.
//  3. No seed runs twice in one case, and the number of processes changes no result.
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
    std::string domain;                 // The lost domain. It is empty if nothing is lost.
    std::vector<std::uint32_t> agents;  // The lost agents.
    GoalRuns runs = {};
  };
  struct Tried {
    std::vector<Case> cases;            // The largest domain is first, and no loss is last.
    std::optional<std::size_t> missed;  // The index of the case that has ruled the mix out.
    bool confirmed = false;             // True if the mix has passed with all cases and all seeds.
  };

  // The question and the offers must outlive the trials. If no seed is needed, no mix misses.
  MixTrials(const Question& question, const Offers& offers, Seeds seeds,
            std::uint64_t seeds_needed);

  [[nodiscard]] Result<bool> screen(const Mix& placed) { return run(placed, false); }
  [[nodiscard]] Result<bool> confirm(const Mix& placed) { return run(placed, true); }

  [[nodiscard]] const std::map<Mix, Tried>& tried() const { return tried_; }
  [[nodiscard]] bool has_missed(const Mix& placed) const;
  // Returns the cases of a mix without their runs, in the order of Tried::cases.
  [[nodiscard]] std::vector<Case> cases_of(const Mix& placed) const;
  // Returns the case that ruled the mix out. For any other mix, it returns the case with the most
  // failed seeds, and then with the worst figures.
  [[nodiscard]] const Case& worst_case(const Mix& placed) const;
  // Returns what is simulated for one seed of a case.
  [[nodiscard]] RunPlan plan_of(const Mix& placed, const Case& one, std::uint64_t seed) const;
  // Returns true if the scenario itself loses a domain or a class. Each loss replaces such faults.
  [[nodiscard]] bool replaces_faults() const;

 private:
  [[nodiscard]] Result<bool> run(const Mix& placed, bool thorough);
  // Runs the case with the first `count` seeds, and skips the seeds that have already run. It stops
  // as soon as too many seeds have missed a goal.
  [[nodiscard]] Result<void> add_runs(const Mix& placed, Case& one, std::size_t count);

  const Question& question_;
  const Offers& offers_;
  EvenSpread spread_;
  std::uint64_t misses_max_;
  std::vector<std::uint64_t> seeds_;   // The seeds that have missed lately are first.
  std::vector<std::string> suspects_;  // The domains of the cases that have missed, latest first.
  std::map<Mix, Tried> tried_;
};

}  // namespace meseta::planning
