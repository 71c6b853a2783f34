// same_jobs.hpp tells whether seeds are evidence about a replay.
//
// If each seed replays the same jobs at the same times, seeds mostly change the latency of
// messages. They do not vary what is uncertain, which is the next workload and the timers of the
// real scheduler. Runs of such a scenario that hardly differ therefore give no confidence.
#pragma once

#include <string_view>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

inline constexpr std::string_view kNoConfidenceText =
    "No confidence is claimed, because each seed replays the same jobs at the same times. To vary "
    "them, add --set traces.use=shuffled.";

// Returns true if a framework runs a trace that is neither scaled, shuffled nor modelled.
[[nodiscard]] bool replays_same_jobs(const Scenario& scenario);

// Returns true if two values of a figure differ by more than 10 %. Durations are in seconds, and
// must also differ by more than one second. Latency alone moves the waits of a replay by a few
// percent, as it changes the order of jobs that end in the same second.
[[nodiscard]] bool differ_clearly(double one, double other, bool durations);

}  // namespace meseta::planning
