// The replay error of an imported log is how far its scenario, as the file has it, is from the
// recorded waits. A smaller effect of a change says nothing about the real cluster.
#pragma once

#include <string>

#include "model/results/summary.hpp"
#include "planning/report/run_layout.hpp"

namespace meseta::planning {

// `summary` is that of a run without changes.
[[nodiscard]] ReplayError replay_error_of(const Summary& summary);
// Simulates the file. Not measured if it replays no imported log, or is valid only with overrides.
[[nodiscard]] ReplayError measure_replay(const std::string& path);

}  // namespace meseta::planning
