// GoalParts: the figures of parts of a run, for goals with `from` or `to`.
//
//     run    |----------------------------------------->
//     part            from |=============| to
//     tasks      |--------------|     |----------|        both waited in the part, until its end
//
// Counts, resources and outages are differences between the two ends of the part. They do not
// change if the run goes on for longer.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "engine/base/int128.hpp"
#include "model/results/counts.hpp"
#include "model/results/goals.hpp"
#include "model/results/quantiles.hpp"
#include "model/results/summary.hpp"
#include "model/results/usage.hpp"

namespace meseta::planning {

class GoalParts {
 public:
  // `frameworks` are the names from goal_subjects(). A service has its index among them.
  GoalParts(std::span<const Goal> goals, std::span<const std::string> frameworks);

  // What has been counted since the start of the run, of one framework or of all.
  struct Totals {
    TaskCounts tasks;
    Usage::Integrals used{};  // For one framework: its dominant share, in place of the first.
    Usage::Integrals capacity{};
    Int128 missing = 0;  // Of the instances of services, in nanoseconds.
    std::uint64_t instances = 0;
    Preemptions preemptions = {};
    Int128 wanted = 0;            // The time in which instances should have run, like `missing`.
    bool wanted_unknown = false;  // As in Outage.
  };
  using Count = std::function<Totals(std::optional<std::uint32_t> framework)>;

  // All times are from the start of the run. note() must be called at these, in order.
  [[nodiscard]] std::vector<Duration> times() const;
  void note(Duration now, const Count& count);
  // The run has ended.
  void finish(Duration end, const Count& count);

  // A task waited, or took to launch, from `since` until `until`.
  void waited(std::uint32_t framework, Duration since, Duration until) {
    add(&Part::waiting, framework, since, until);
  }
  void launched(std::uint32_t framework, Duration since, Duration until) {
    add(&Part::launch, framework, since, until);
  }

  // The result of a goal about a part. It is missed if the run ended before the part.
  [[nodiscard]] GoalResult result(std::size_t goal);

 private:
  struct Part {
    Goal goal;
    std::optional<std::uint32_t> framework;
    Quantiles waiting;
    Quantiles launch;
    std::optional<Totals> first;
    std::optional<Totals> last;
  };

  void add(Quantiles Part::*times, std::uint32_t framework, Duration since, Duration until);
  [[nodiscard]] static Summary summary_of(Part& part);

  std::vector<Part> parts_;  // By goal. Goals about the whole run have none of the figures.
};

}  // namespace meseta::planning
