// The replay error of a log is how far its scenario, as the file has it, is from the recorded
// waits. A smaller effect of a change says nothing about the real cluster.
#pragma once

#include <map>
#include <string>

#include "model/results/summary.hpp"
#include "planning/report/run_layout.hpp"

namespace meseta::planning {

// By figures such as `job_waiting.p99` and `job_waiting.mean for account guests`.
using WaitErrors = std::map<std::string, ReplayError>;

struct MeasuredReplay {
  ReplayError mean;
  WaitErrors waits;
};

// `summary` is that of a run without changes.
[[nodiscard]] ReplayError replay_error_of(const Summary& summary);
// Simulates the file without overrides. `given` is the scenario with them. It is simulated instead
// if it has another log than the file, or if the file is invalid alone. Nothing is measured without
// recorded waits.
[[nodiscard]] MeasuredReplay measure_replay(const std::string& path, const Scenario& given);

[[nodiscard]] std::string wait_of_account(const std::string& account);
// Null if the figure is no recorded wait. Tasks have the error of their jobs, and a part of a run
// has that of the whole.
[[nodiscard]] const ReplayError* error_of_wait(const WaitErrors& errors, std::string figure);
// `No recommendation: ...` if the replay is off by more than this change of the figure. Otherwise
// empty.
[[nodiscard]] std::string doubt_of_effect(const std::string& figure, const ReplayError& replay,
                                          Duration effect);

}  // namespace meseta::planning
