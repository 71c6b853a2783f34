// GoalRun is what one simulation says about the goals. GoalRuns is the same for several seeds.
#pragma once

#include <cstdint>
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

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("met", self.met);
      v("unit", self.measure.unit);
      v("value", self.measure.value);
      v("present", self.measure.present);
    }
  };

  std::uint64_t seed = 0;
  std::vector<Value> goals;
  std::string violation;   // The first invariant that was violated. Empty: none.
  Duration job_wait = {};  // The mean.

  [[nodiscard]] static GoalRun of(const RunPlan& plan, std::uint64_t seed);
  // It has met all goals and violated nothing.
  [[nodiscard]] bool good() const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("seed", self.seed);
    v("goals", self.goals);
    v("violation", self.violation);
    v("job_wait", self.job_wait);
  }
};

struct GoalRuns {
  std::vector<GoalRun> all;

  // Runs the seeds until more than `misses_max` of them have missed. `jobs` changes no result.
  [[nodiscard]] Result<void> add(const RunPlan& plan, const std::vector<std::uint64_t>& seeds,
                                 std::uint64_t misses_max, unsigned jobs,
                                 RunCount* shown = nullptr);
  void put_misses_first(std::vector<std::uint64_t>& seeds) const;

  [[nodiscard]] std::uint64_t good() const;
  [[nodiscard]] std::uint64_t met(std::size_t goal) const;
  // Durations are in seconds. None if no run has measured it.
  [[nodiscard]] std::optional<Estimate> value(std::size_t goal) const;
  // The mean, with its unit.
  [[nodiscard]] std::string value_text(std::size_t goal) const;
  // `19 of 20`
  [[nodiscard]] std::string of_all(std::uint64_t some) const;
  // The share of good runs, with its confidence interval. There must be a run.
  [[nodiscard]] PageChart::Point share() const;
  // `75.1 % to 99.9 %`
  [[nodiscard]] std::string share_interval() const;
  // Empty if no run has violated an invariant.
  [[nodiscard]] std::string violation_note() const;
  // Adds keys to the open object.
  void write(JsonWriter& json, const std::vector<Goal>& goals) const;
};

}  // namespace meseta::planning
