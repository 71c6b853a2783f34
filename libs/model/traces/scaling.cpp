#include "model/traces/scaling.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <tuple>

#include "model/traces/job_links.hpp"
#include "model/traces/shuffle.hpp"

namespace meseta {

namespace {

constexpr Site kOnceMore("trace.scale.once_more");
constexpr Site kCopyTime("trace.scale.time");
constexpr Site kJobPlace("trace.shuffle.job");
constexpr Site kCopyPlace("trace.shuffle.copy");

struct ScaledJob {
  Duration submit;
  // The index of the recorded job at or just after whose submission time this job is submitted.
  std::uint32_t place;
  std::uint32_t copy;  // The number of the copy, or 0 for the recorded job itself.
  std::uint32_t job;

  friend bool operator<(const ScaledJob& a, const ScaledJob& b) {
    return std::tie(a.submit, a.place, a.copy, a.job) < std::tie(b.submit, b.place, b.copy, b.job);
  }
};

TraceJob scaled_job(TraceJob job, const ScaledJob& as) {
  submit_at(job, as.submit);
  if (as.copy == 0) return job;
  job.name += '+' + std::to_string(as.copy);
  job.agent.clear();
  job.recorded_wait.reset();
  return job;
}

std::vector<ScaledJob> scaled_places(std::span<const TraceJob> jobs,
                                     std::span<const std::uint32_t> which, const Scaling& scaling,
                                     const Choices& choices) {
  const auto recorded = static_cast<std::uint32_t>(jobs.size());
  const std::uint64_t count = scaled_count(recorded, scaling.scale_milli);
  const Shuffle once_more(recorded, choices, kOnceMore, scaling.entity);
  const Shuffle places(recorded, choices, kJobPlace, scaling.entity);
  std::vector<ScaledJob> scaled;
  for (const std::uint32_t job : which) {
    const std::uint64_t times =
        count / recorded + (once_more.place_of(job) < count % recorded ? 1 : 0);
    if (times == 0) continue;
    std::uint32_t place = job;
    if (scaling.shuffled && jobs[job].agent.empty()) {
      do {
        place = places.place_of(place);
      } while (!jobs[place].agent.empty());
    }
    scaled.push_back({jobs[place].submit, place, 0, job});
    for (std::uint32_t copy = 1; copy < times; ++copy) {
      const std::uint64_t name = (std::uint64_t{job} << 32U) | copy;
      if (scaling.shuffled) {
        place =
            static_cast<std::uint32_t>(choices.below(recorded, kCopyPlace, scaling.entity, name));
      }
      const Duration next = jobs[std::min(place + 1, recorded - 1)].submit;
      scaled.push_back({choices.between(jobs[place].submit, next, kCopyTime, scaling.entity, name),
                        place, copy, job});
    }
  }
  std::sort(scaled.begin(), scaled.end());
  return scaled;
}

}  // namespace

std::uint64_t scaled_count(std::uint64_t jobs, std::int64_t scale_milli) {
  if (jobs == 0) return 0;
  return std::max<std::uint64_t>((jobs * static_cast<std::uint64_t>(scale_milli) + 500) / 1000, 1);
}

std::uint64_t tasks_max(std::span<const TraceJob> jobs, std::uint64_t count) {
  if (jobs.empty()) return 0;
  const std::uint64_t once_more = count % jobs.size();
  std::vector<std::uint32_t> sizes;
  sizes.reserve(jobs.size());
  for (const TraceJob& job : jobs) sizes.push_back(job.tasks);
  if (once_more > 0) std::sort(sizes.begin(), sizes.end(), std::greater<>{});
  std::uint64_t tasks = 0;
  for (std::size_t i = 0; i < sizes.size(); ++i) {
    tasks += sizes[i] * (count / jobs.size() + (i < once_more ? 1 : 0));
  }
  return tasks;
}

std::vector<TraceJob> scaled_jobs(std::span<const TraceJob> jobs,
                                  std::span<const std::uint32_t> which, const Scaling& scaling,
                                  const Choices& choices) {
  const std::vector<ScaledJob> scaled = scaled_places(jobs, which, scaling, choices);
  std::vector<TraceJob> result;
  result.reserve(scaled.size());
  for (const ScaledJob& one : scaled)
    unlink_job(result.emplace_back(scaled_job(jobs[one.job], one)));
  return result;
}

ScaledWorkflows scaled_workflows(std::span<const TraceJob> jobs, const Scaling& scaling,
                                 const Choices& choices) {
  const std::vector<std::vector<std::uint32_t>> workflows = workflows_of(jobs);
  std::vector<TraceJob> firsts;
  std::vector<std::uint32_t> all;
  std::vector<std::uint32_t> rank(jobs.size());  // The position of each job within its workflow.
  for (const std::vector<std::uint32_t>& members : workflows) {
    all.push_back(static_cast<std::uint32_t>(firsts.size()));
    firsts.push_back({.submit = jobs[members[0]].submit});
    for (std::uint32_t i = 0; i < members.size(); ++i) {
      rank[members[i]] = i;
      if (firsts.back().agent.empty()) firsts.back().agent = jobs[members[i]].agent;
    }
  }
  // In this list, `place` is the job's index before sorting. At that point the jobs of each
  // workflow are adjacent.
  std::vector<ScaledJob> scaled;
  for (const ScaledJob& first : scaled_places(firsts, all, scaling, choices)) {
    const Duration later = first.submit - firsts[first.job].submit;
    for (const std::uint32_t job : workflows[first.job]) {
      scaled.push_back(
          {jobs[job].submit + later, static_cast<std::uint32_t>(scaled.size()), first.copy, job});
    }
  }
  std::sort(scaled.begin(), scaled.end());
  std::vector<std::uint32_t> index_of_place(scaled.size());
  for (std::uint32_t i = 0; i < scaled.size(); ++i) index_of_place[scaled[i].place] = i;
  ScaledWorkflows result;
  result.jobs.reserve(scaled.size());
  for (const ScaledJob& one : scaled) {
    result.recorded.push_back(one.job);
    for (std::uint32_t& other : result.jobs.emplace_back(scaled_job(jobs[one.job], one)).after) {
      other = index_of_place[one.place - rank[one.job] + rank[other]];
    }
  }
  return result;
}

}  // namespace meseta
