// GoalParts measures the goals that have `from` or `to`, and therefore apply only to a part (a time
// window) of the run.
//
//     run    |----------------------------------------->
//     part            from |=============| to
//     tasks      |--------------|     |----------|        both waited in the part, until its end
//
// Counts, resource use and outages are computed as the difference between the totals at the two
// ends of the part. So they do not depend on how long the run continues afterwards.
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
  // `frameworks` is the result of goal_subjects(). It also contains the names of services, and a
  // service is identified by its index in this list, like a framework.
  GoalParts(std::span<const Goal> goals, std::span<const std::string> frameworks);

  // The totals from the start of the run until some moment, for one framework or for all
  // frameworks.
  struct Totals {
    TaskCounts tasks;
    // The used resources, integrated over time. For a single framework, the first entry holds its
    // dominant share instead.
    Usage::Integrals used{};
    Usage::Integrals capacity{};
    // The total time for which service instances were not running, in nanoseconds.
    Int128 missing = 0;
    std::uint64_t instances = 0;
    Preemptions preemptions = {};
    // The total time for which service instances should have been running, in nanoseconds.
    Int128 wanted = 0;
    // True if `wanted` is not known, as for a service with `instances: all`. See
    // Outage::wanted_unknown.
    bool wanted_unknown = false;
  };
  using Count = std::function<Totals(std::optional<std::uint32_t> framework)>;

  // Returns the times at which a part begins or ends, in ascending order. The caller must call
  // note() at each of these times. All times in this class are measured from the start of the run.
  [[nodiscard]] std::vector<Duration> times() const;
  void note(Duration now, const Count& count);
  // Closes the parts that are still open when the run ends.
  void finish(Duration end, const Count& count);

  // waited() records that a task waited from `since` until `until`. launched() records a task's
  // launch latency in the same way.
  void waited(std::uint32_t framework, Duration since, Duration until) {
    add(&Part::waiting, framework, since, until);
  }
  void launched(std::uint32_t framework, Duration since, Duration until) {
    add(&Part::launch, framework, since, until);
  }

  // Returns the result of the goal with this index, which must have `from` or `to`. The goal is
  // missed if the run ended before its part began.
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

  // One entry for each goal. The entries of goals about the whole run collect no data.
  std::vector<Part> parts_;
};

}  // namespace meseta::planning
