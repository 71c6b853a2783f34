// Scaling makes more or fewer jobs of a trace over the same time, and shuffles them.
//
// 1. A trace of n jobs becomes one of n * scale jobs, rounded, and at least one. With a scale of
//    2.3, each job is there twice, and 30 % of them, chosen at random, a third time.
// 2. The first is the recorded job. The others are copies, named `job+1`, `job+2` and so on. A copy
//    is submitted at a random time between its job and the next one, and names no agent.
// 3. Shuffled jobs trade their times, and their places among jobs of the same time. A copy takes a
//    random place. A job that names an agent keeps its place.
// 4. What becomes of a job does not depend on which other jobs are selected.
// 5. Jobs that wait for each other are copied, left out and moved together, as their first one is.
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
  std::uint64_t entity = 0;  // Names the random choices of this trace.
};

// Moves the job in time, with its deadline. Its recorded wait says nothing about another time.
inline void submit_at(TraceJob& job, Duration time) {
  if (job.deadline) job.deadline = *job.deadline - job.submit + time;
  if (time != job.submit) job.recorded_wait.reset();
  job.submit = time;
}

// The number of jobs that `jobs` recorded ones become.
[[nodiscard]] std::uint64_t scaled_count(std::uint64_t jobs, std::int64_t scale_milli);

// The most tasks that `count` jobs can have, if each of `jobs` is used once before any is used
// again.
[[nodiscard]] std::uint64_t tasks_max(std::span<const TraceJob> jobs, std::uint64_t count);

// What the jobs with the indices `which` become. `jobs` and the result are ordered by submission.
// None of them waits for another.
[[nodiscard]] std::vector<TraceJob> scaled_jobs(std::span<const TraceJob> jobs,
                                                std::span<const std::uint32_t> which,
                                                const Scaling& scaling, const Choices& choices);

// What all jobs become, with the jobs that they wait for.
struct ScaledWorkflows {
  std::vector<TraceJob> jobs;
  std::vector<std::uint32_t> recorded;  // Of each job: the index of the one that it was made of.
};
[[nodiscard]] ScaledWorkflows scaled_workflows(std::span<const TraceJob> jobs,
                                               const Scaling& scaling, const Choices& choices);

}  // namespace meseta
