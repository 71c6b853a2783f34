#include "planning/trials/same_jobs.hpp"

#include <algorithm>
#include <cmath>

namespace meseta::planning {

bool replays_same_jobs(const Scenario& scenario) {
  return std::ranges::any_of(scenario.frameworks, [&](const FrameworkSpec& framework) {
    // A trace with `durations` does not count, because the durations of its stages are drawn at
    // random for each seed.
    if (!framework.trace || framework.count == 0 || !framework.trace->durations.empty())
      return false;
    const TraceSpec& trace = scenario.traces[framework.trace->trace];
    return trace.use == TraceSpec::Use::Recorded && trace.scale_milli.value_or(1000) == 1000;
  });
}

bool differ_clearly(double one, double other, bool durations) {
  const double difference = std::abs(one - other);
  return difference > std::max(one, other) / 10 && (!durations || difference > 1);
}

}  // namespace meseta::planning
