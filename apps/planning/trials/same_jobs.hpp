// This file decides whether running several seeds gives statistical confidence about a scenario
// that replays a trace.
//
// If every seed replays the same jobs at the same times, the seeds mostly change only the latency
// of messages. They do not vary what is really uncertain: the future workload and the timing of the
// real scheduler. So if the runs of such a scenario have nearly the same results, no confidence is
// claimed.
#pragma once

#include <string_view>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

inline constexpr std::string_view kNoConfidenceText =
    "No confidence level is given, because each seed replays the same jobs at the same times. To "
    "vary them, add --set traces.use=shuffled.";

// Returns true if some framework replays a trace that is not scaled, shuffled or used as a model.
[[nodiscard]] bool replays_same_jobs(const Scenario& scenario);

// Returns true if two values of a metric differ by more than 10 %. If `durations` is true, the
// values are in seconds and must also differ by more than one second. Smaller differences are
// noise: message latency alone changes the waits of a replay by a few percent, because it reorders
// jobs that end in the same second.
[[nodiscard]] bool differ_clearly(double one, double other, bool durations);

}  // namespace meseta::planning
