// This file measures the replay error of a job log: how far the waits in a simulation of the
// unmodified scenario file are from the recorded waits. If a change has a smaller effect than this
// error, the simulation says nothing about its effect on the real cluster.
#pragma once

#include <map>
#include <string>

#include "model/results/summary.hpp"
#include "planning/report/run_layout.hpp"

namespace meseta::planning {

// The replay error of each wait metric, keyed by names such as `job_waiting.p99` and
// `job_waiting.mean for account guests`.
using WaitErrors = std::map<std::string, ReplayError>;

struct MeasuredReplay {
  ReplayError mean;
  WaitErrors waits;
};

// Returns how far the simulated mean wait is from the recorded mean wait. `summary` must come from
// a run of the unmodified scenario.
[[nodiscard]] ReplayError replay_error_of(const Summary& summary);
// Simulates the scenario file at `path` without overrides, and returns its replay errors. `given`
// is the scenario with the overrides. `given` is simulated instead if it uses another job log than
// the file, or if the file is invalid without the overrides. The result is empty if there are no
// recorded waits.
[[nodiscard]] MeasuredReplay measure_replay(const std::string& path, const Scenario& given);

[[nodiscard]] std::string wait_of_account(const std::string& account);
// Returns the replay error for the metric `figure`, or null if the metric is not a wait that has
// recorded values. A metric about tasks uses the error for jobs, and a metric about a part of the
// run uses the error for the whole run.
[[nodiscard]] const ReplayError* error_of_wait(const WaitErrors& errors, std::string figure);
// Returns a sentence that begins with `No recommendation:` if the replay's error is larger than
// `effect`, which is the simulated change in the metric `figure`. Otherwise returns an empty
// string.
[[nodiscard]] std::string caveat_on_effect(const std::string& figure, const ReplayError& replay,
                                           Duration effect);

}  // namespace meseta::planning
