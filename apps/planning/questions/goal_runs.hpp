// GoalRun is what one simulation says about the goals. GoalRuns is the same for several seeds.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "planning/questions/estimate.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

class RunCount;

struct GoalRun {
  struct Value {
    bool met = false;
    Measure measure;
    std::string reason = {};  // Why the goal is missed. Empty if the measure decides.

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("met", self.met);
      v("unit", self.measure.unit);
      v("value", self.measure.value);
      v("present", self.measure.present);
      v("reason", self.reason);
    }
  };

  std::uint64_t seed = 0;
  std::vector<Value> goals;
  std::string violation;     // The first invariant that was violated. Empty: none.
  Duration job_wait = {};    // The mean.
  bool same_jobs = false;    // True if each seed replays the same jobs at the same times.
  std::string warning = {};  // The first warning of the run. Empty if it had none.

  [[nodiscard]] static GoalRun of(const RunPlan& plan, std::uint64_t seed);
  // It has met all goals and violated nothing.
  [[nodiscard]] bool good() const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("seed", self.seed);
    v("goals", self.goals);
    v("violation", self.violation);
    v("job_wait", self.job_wait);
    v("same_jobs", self.same_jobs);
    v("warning", self.warning);
  }
};

struct GoalRuns {
  std::vector<GoalRun> all;

  // Runs the seeds until more than `misses_max` of them have missed. `jobs` changes no result.
  [[nodiscard]] Result<void> add(const RunPlan& plan, const std::vector<std::uint64_t>& seeds,
                                 std::uint64_t misses_max, unsigned jobs,
                                 RunCount* shown = nullptr);
  // Runs the seeds like the function above, but lets `run_of` choose the plan of each seed.
  [[nodiscard]] Result<void> add(const std::function<GoalRun(std::uint64_t seed)>& run_of,
                                 const std::vector<std::uint64_t>& seeds, std::uint64_t misses_max,
                                 unsigned jobs, RunCount* shown);
  void put_misses_first(std::vector<std::uint64_t>& seeds) const;

  [[nodiscard]] std::uint64_t good() const;
  [[nodiscard]] std::uint64_t met(std::size_t goal) const;
  // Durations are in seconds. None if no run has measured it.
  [[nodiscard]] std::optional<Estimate> value(std::size_t goal) const;
  // Returns the mean with its unit and its confidence interval.
  [[nodiscard]] std::string value_text(std::size_t goal) const;
  // Returns only the mean with its unit.
  [[nodiscard]] std::string mean_text(std::size_t goal) const;
  // `19 of 20`
  [[nodiscard]] std::string of_all(std::uint64_t some) const;
  // Returns false if the runs replay the same jobs and hardly differ. They then count as one
  // observation, however many they are.
  [[nodiscard]] bool gives_confidence() const;
  // The share of good runs, with its confidence interval if there is one. There must be a run.
  [[nodiscard]] PageChart::Point share() const;
  // Returns a text such as `75.1 % to 99.9 %`. Without confidence, the range is 0 % to 100 %.
  [[nodiscard]] std::string share_interval() const;
  // Returns the sentence about the chance that another seed meets the goals, or sentences that
  // claim no confidence. There must be a run.
  [[nodiscard]] std::string confidence_text() const;
  // Returns a clause such as `some jobs are too large for the cluster` if a run has missed the goal
  // for another reason than its figure. Otherwise the result is empty.
  [[nodiscard]] std::string miss_reason(std::size_t goal) const;
  // Empty if no run has violated an invariant.
  [[nodiscard]] std::string violation_note() const;
  // Adds keys to the open object.
  void write(JsonWriter& json, const std::vector<Goal>& goals) const;
};

}  // namespace meseta::planning
