// These functions scale a trace to more or fewer jobs over the same period, and can shuffle the
// jobs.
//
// 1. A trace of n jobs becomes a trace of n * scale jobs, rounded, and at least one job. With a
//    scale of 2.3, each job appears twice, and a random 30 % of the jobs appear a third time.
// 2. The first appearance is the recorded job. The others are copies, named `job+1`, `job+2` and so
//    on. A copy is submitted at a random time between its original and the next recorded job, and
//    has no recorded agent.
// 3. Shuffling permutes the submission times of the jobs, and the order of jobs that have the same
//    time. A copy gets a random position. A job that has a recorded agent keeps its position.
// 4. The result for one job does not depend on which other jobs are selected.
// 5. Jobs that wait for each other are copied, left out and moved together, following their first
//    job.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/choices.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

struct Scaling {
  std::int64_t scale_milli = 1000;
  bool shuffled = false;
  // The id that distinguishes the random choices for this trace from other random choices.
  std::uint64_t entity = 0;
};

// Changes the job's submission time, and shifts its deadline by the same amount. If the time
// changes, the recorded wait is cleared, because it was only valid for the original time.
inline void submit_at(TraceJob& job, Duration time) {
  if (job.deadline) job.deadline = *job.deadline - job.submit + time;
  if (time != job.submit) job.recorded_wait.reset();
  job.submit = time;
}

// Returns the number of jobs that a trace with `jobs` recorded jobs has after scaling.
[[nodiscard]] std::uint64_t scaled_count(std::uint64_t jobs, std::int64_t scale_milli);

// Returns the largest possible total number of tasks in `count` jobs that are drawn from `jobs`, if
// every job is drawn once before any job is drawn again.
[[nodiscard]] std::uint64_t tasks_max(std::span<const TraceJob> jobs, std::uint64_t count);

// Scales the trace `jobs`, and returns the jobs that result from the jobs whose indices are in
// `which`. `jobs` and the result are ordered by submission time. The returned jobs have no links to
// other jobs.
[[nodiscard]] std::vector<TraceJob> scaled_jobs(std::span<const TraceJob> jobs,
                                                std::span<const std::uint32_t> which,
                                                const Scaling& scaling, const Choices& choices);

// The result of scaling a whole trace while keeping the links by which jobs wait for each other.
struct ScaledWorkflows {
  std::vector<TraceJob> jobs;
  // For each job in `jobs`, the index of the recorded job that it was made from.
  std::vector<std::uint32_t> recorded;
};
[[nodiscard]] ScaledWorkflows scaled_workflows(std::span<const TraceJob> jobs,
                                               const Scaling& scaling, const Choices& choices);

}  // namespace meseta
