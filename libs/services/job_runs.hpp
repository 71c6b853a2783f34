// The runs of a job are the rule that says when its instances are launched.
//
//  1. A job has one run at a time. A time of its schedule that comes during a run is missed.
//  2. Times that pass while no scheduler runs lead to one run.
//  3. In a run, each index finishes once. One that fails or is lost is repeated `retries` times. A
//     launch that never began does not count.
//  4. An instance that is preempted is always repeated.
//  5. A run ends when each index has finished or used up its retries. It has failed if one has.
//  6. Each time that has no run is recorded, with the reason.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

inline constexpr std::size_t kJobRunsMax = 20;  // That a job remembers.

// It has a schedule, or follows a job with one.
[[nodiscard]] bool recurs(const Service& job);
// The indexes to launch as soon as offers and the backoff allow it, and their number.
[[nodiscard]] std::vector<std::uint32_t> launchable_indexes(const Service& job);
[[nodiscard]] std::uint32_t launchable_runs(const Service& job);
// The most instances that may run together.
[[nodiscard]] std::uint32_t run_width(const Service& job);
// The next time of its schedule. kTimeMax if it has none.
[[nodiscard]] Time next_run(const Service& job);
// Such as `40 of 200 finished, 1 failed`. Empty unless a run with several instances is under way.
[[nodiscard]] std::string run_progress(const Service& job);
// Such as `runs after left, right`.
[[nodiscard]] std::string following_text(const Service& job);

// The task of an instance has ended in this state, or cannot be reached.
void note_run_end(Service& job, const Instance& run, TaskState state, std::string why, Time now);
// A reconciliation can say that an instance is gone before its agent says why.
void note_run_preempted(Service& job, const Text& run);

// Notes when the latest run has begun or ended. It must see the job Waiting between two runs.
void record_run(Service& job, Time wall);
// Follows the schedule, by the wall clock, and stops the runs of a removed job. Returns when it
// must be called again.
[[nodiscard]] Time advance_job(Service& job, Time now);
// This form only follows the schedule. `awaited` is the service or job that it waits for, if any.
[[nodiscard]] Time advance_job(Service& job, Time now, const Service* awaited);
// Records the times of its schedule up to `wall` as missed.
void miss_runs(Service& job, Time wall, const std::string& why);
// The same, but the latest of those times stays due.
void miss_earlier_runs(Service& job, Time wall, const std::string& why);
// The present or next run launches and repeats nothing more. Its instances may still finish.
void abandon_run(Service& job, const std::string& why, Time wall);

}  // namespace meseta::services
