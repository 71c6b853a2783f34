#include "planning/run/replay_error.hpp"

#include <algorithm>
#include <cstdlib>

#include "model/reader/reader.hpp"
#include "modules/loader/modules.hpp"
#include "planning/run/simulation.hpp"

namespace meseta::planning {

// Errors of accounts in opposite directions must not cancel.
ReplayError replay_error_of(const Summary& summary) {
  const RecordedFigures& all = summary.recorded;
  if (all.jobs == 0) return {};
  Int128 sum = 0;
  for (const GroupWaits& one : summary.accounts) {
    sum += Int128{one.recorded.count} * std::abs((one.simulated.mean - one.recorded.mean).ns);
  }
  return {
      .jobs = all.jobs,
      .recorded = all.waiting.mean,
      .simulated = all.simulated_waiting.mean,
      .error = Duration{std::max(static_cast<std::int64_t>(sum / all.jobs),
                                 std::abs((all.simulated_waiting.mean - all.waiting.mean).ns))}};
}

ReplayError measure_replay(const std::string& path) {
  auto scenario = read_scenario(path, {});
  if (!scenario || !replays_imported_log(*scenario) ||
      !process_modules().check_policy(scenario->policy.allocator)) {
    return {};
  }
  for (TraceSpec& trace : scenario->traces) {
    trace.use = TraceSpec::Use::Recorded;
    trace.scale_milli.reset();
  }
  Progress silent(false, 0);
  Simulation simulation(*scenario, {}, silent);
  simulation.run();
  return replay_error_of(simulation.outcome().summary);
}

}  // namespace meseta::planning
