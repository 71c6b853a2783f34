// These functions decide when the instances of a job are launched. They follow these rules:
//
//  1. A job has one run at a time. A scheduled time that comes during a run is missed.
//  2. All scheduled times that pass while no scheduler is running lead to a single run.
//  3. In a run, each index finishes once. An instance that fails or is lost is repeated up to
//     `retries` times. A launch that never began does not count as a failure.
//  4. An instance that is preempted is always repeated.
//  5. A run ends when each index has finished or used up its retries. The run has failed if any
//     index has used up its retries.
//  6. Each scheduled time that gets no run is recorded, with the reason.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

// The maximum number of past runs that a job remembers.
inline constexpr std::size_t kJobRunsMax = 20;

// Returns true if the job has a schedule, or runs after a job that has a schedule.
[[nodiscard]] bool recurs(const Service& job);
// Returns the indexes of the current run that should be launched as soon as offers and the backoff
// allow it. launchable_runs() returns the number of these indexes.
[[nodiscard]] std::vector<std::uint32_t> launchable_indexes(const Service& job);
[[nodiscard]] std::uint32_t launchable_runs(const Service& job);
// Returns the maximum number of the job's instances that may run at the same time.
[[nodiscard]] std::uint32_t parallelism_of(const Service& job);
// Returns the next scheduled time of the job, or kTimeMax if the job has no schedule.
[[nodiscard]] Time next_run(const Service& job);
// Returns a text such as `40 of 200 finished, 1 failed` while a run with several instances is in
// progress. Otherwise returns an empty string.
[[nodiscard]] std::string run_progress(const Service& job);
// Returns a text that names the job's dependencies, such as `runs after left, right`.
[[nodiscard]] std::string following_text(const Service& job);

// Records that the task of the job's instance `run` has ended in `state`, or is unreachable. The
// run ends if this was its last open index.
void note_run_end(Service& job, const Instance& run, TaskState state, std::string why, Time now);
// Records that the task `run` was preempted, and takes back the failure that was counted for it.
// This is needed because a reconciliation can report a task as gone before its agent reports the
// reason.
void note_run_preempted(Service& job, const Text& run);

// Records the time at which the job's latest run began or ended. To separate two runs, the function
// must be called between them, while the job is in the stage Waiting.
void record_run(Service& job, Time wall);
// Starts a run when the job's schedule says so, and stops the instances of a removed job. `now` is
// the wall-clock time. Returns the time at which the function must be called again.
[[nodiscard]] Time advance_job(Service& job, Time now);
// Starts a run when the job's schedule says so, but stops no instances. `awaited` is the service or
// job that this job is waiting for, or null. Returns the time at which the function must be called
// again.
[[nodiscard]] Time advance_job(Service& job, Time now, const Service* awaited);
// Records all scheduled times of the job up to `wall` as missed.
void miss_runs(Service& job, Time wall, const std::string& why);
// Records the scheduled times of the job up to `wall` as missed, except for the latest time, which
// stays due.
void miss_earlier_runs(Service& job, Time wall, const std::string& why);
// Abandons the job's current or next run, so that no more instances are launched or retried for it.
// Instances that were already launched may still finish.
void abandon_run(Service& job, const std::string& why, Time wall);

}  // namespace meseta::services
