// The runs of a job are the rule that says when it is launched.
//
//  1. A job has one run at a time. A time of its schedule that comes during a run is skipped.
//  2. Times that were missed while no scheduler ran lead to one run.
//  3. A run that fails or is lost is repeated `retries` times. One that never began does not count.
//  4. A run that is preempted is always repeated.
#pragma once

#include <cstdint>
#include <string>

#include "services/state.hpp"

namespace meseta::services {

// 1 if a run is to be launched as soon as offers and the backoff allow it, else 0.
[[nodiscard]] std::uint32_t launchable_runs(const Service& job);
// The next time of its schedule. kTimeMax if it has none.
[[nodiscard]] Time next_run(const Service& job);

// The task of a run has ended in this state, or cannot be reached.
void note_run_end(Service& job, const Instance& run, TaskState state, std::string why, Time now);
// A reconciliation can say that a run is gone before its agent says why.
void note_run_preempted(Service& job, const Text& run);

// Follows the schedule, by the wall clock. Returns when it must be called again.
[[nodiscard]] Time advance_job(Service& job, Time now);

}  // namespace meseta::services
