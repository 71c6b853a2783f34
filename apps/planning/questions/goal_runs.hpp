// GoalRun holds the results of the goals in one simulation. GoalRuns holds these results for
// several seeds.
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
    // The reason why the goal was missed, if the reason is something other than the value in
    // `measure`. Otherwise it is empty.
    std::string reason = {};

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
  // The message of the first violated invariant, or empty if no invariant was violated.
  std::string violation;
  Duration job_wait = {};    // The mean time for which the jobs waited.
  bool same_jobs = false;    // True if each seed replays the same jobs at the same times.
  std::string warning = {};  // The first warning of the run, or empty if the run had no warning.

  [[nodiscard]] static GoalRun of(const RunPlan& plan, std::uint64_t seed);
  // Returns true if the run met all goals and violated no invariant.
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

  // Simulates the seeds and appends their results to `all` in order. Stops early once more than
  // `misses_max` of these runs have missed. `jobs` is the number of parallel processes, and does
  // not affect the results.
  [[nodiscard]] Result<void> add(const RunPlan& plan, const std::vector<std::uint64_t>& seeds,
                                 std::uint64_t misses_max, unsigned jobs,
                                 RunCount* shown = nullptr);
  // Calls `run_of` for each seed and appends the results to `all` in order. Stops early once more
  // than `misses_max` of these runs have missed. This overload lets the caller use a different plan
  // for each seed.
  [[nodiscard]] Result<void> add(const std::function<GoalRun(std::uint64_t seed)>& run_of,
                                 const std::vector<std::uint64_t>& seeds, std::uint64_t misses_max,
                                 unsigned jobs, RunCount* shown);
  void put_misses_first(std::vector<std::uint64_t>& seeds) const;

  [[nodiscard]] std::uint64_t good() const;
  [[nodiscard]] std::uint64_t met(std::size_t goal) const;
  // Returns the statistics of the value that was measured for the goal, with durations in seconds.
  // Returns nullopt if no run has measured the value.
  [[nodiscard]] std::optional<Estimate> value(std::size_t goal) const;
  // Returns the goal's mean measured value as text, with its unit and its confidence interval.
  [[nodiscard]] std::string value_text(std::size_t goal) const;
  // Returns the goal's mean measured value as text, with its unit but without a confidence
  // interval.
  [[nodiscard]] std::string mean_text(std::size_t goal) const;
  // Returns a text such as `19 of 20`, where the second number is the number of runs.
  [[nodiscard]] std::string of_all(std::uint64_t some) const;
  // Returns true if the runs are different enough to give a confidence interval. Runs that replay
  // the same jobs and have nearly the same results count as a single observation, so they give no
  // interval.
  [[nodiscard]] bool gives_confidence() const;
  // Returns the fraction of the runs that are good, with its confidence interval if there is one.
  // There must be at least one run.
  [[nodiscard]] PageChart::Point share() const;
  // Returns the confidence interval for the chance of a good run, such as `75.1 % to 99.9 %`. If
  // gives_confidence() is false, the interval is 0 % to 100 %.
  [[nodiscard]] std::string share_interval() const;
  // Returns a sentence about the chance that another seed meets the goals. If gives_confidence() is
  // false, the text says that no confidence is claimed. There must be at least one run.
  [[nodiscard]] std::string confidence_text() const;
  // Returns a clause such as `some jobs are too large for the cluster` if a run missed the goal for
  // a reason other than its measured value. Otherwise returns an empty string.
  [[nodiscard]] std::string miss_reason(std::size_t goal) const;
  // Returns a sentence about the first run that violated an invariant, or an empty string if there
  // is no such run.
  [[nodiscard]] std::string violation_note() const;
  // Adds the results of the runs to the JSON object that is currently open.
  void write(JsonWriter& json, const std::vector<Goal>& goals) const;
};

}  // namespace meseta::planning
