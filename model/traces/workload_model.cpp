#include "model/traces/workload_model.hpp"

#include <algorithm>
#include <numeric>
#include <string>
#include <tuple>
#include <utility>

#include "engine/base/int128.hpp"
#include "model/traces/scaling.hpp"
#include "model/traces/shuffle.hpp"

namespace meseta {

namespace {

constexpr Site kFirstCut("trace.model.cut");
constexpr Site kRunOrder("trace.model.runs");
constexpr Site kInitialOrder("trace.model.initial");
constexpr Site kPhase("trace.model.phase");
constexpr Site kLikeJob("trace.model.like");
constexpr Site kNewDuration("trace.model.duration");

constexpr std::size_t kDurationClassesMax = 10;
constexpr std::size_t kClassJobsMin = 10;

// One job at the start of a log is an arrival like the others.
bool is_initial(std::span<const TraceJob> jobs, std::uint32_t job) {
  const Duration start = jobs.front().submit;
  return jobs[job].submit == start && (jobs.size() == 1 || jobs[1].submit == start);
}

std::vector<Duration> later_arrivals(std::span<const TraceJob> jobs,
                                     std::span<const std::uint32_t> which) {
  std::vector<Duration> arrivals;
  for (const std::uint32_t job : which) {
    if (!is_initial(jobs, job)) arrivals.push_back(jobs[job].submit - jobs.front().submit);
  }
  return arrivals;
}

auto job_size(const TraceJob& job) {
  return std::tie(job.tasks, job.cpus_milli, job.mem_mib, job.disk_mib, job.cards, job.card_milli,
                  job.models, job.priority);
}

// Jobs that never end are the longest.
Duration ranked_duration(const TraceJob& job) { return job.duration.value_or(Duration{INT64_MAX}); }

// `count` numbers below `size`: runs of successive ones, in which each is used once before any is
// used again.
std::vector<std::uint32_t> shuffled_runs(std::uint32_t size, std::uint64_t count,
                                         std::uint64_t entity, const Choices& choices) {
  std::uint32_t runs = 1;
  while (std::uint64_t{runs} * runs < size) ++runs;
  std::vector<std::uint32_t> numbers;
  numbers.reserve(count);
  for (std::uint64_t pass = 0; numbers.size() < count; ++pass) {
    const std::uint64_t cut = choices.below(size, kFirstCut, entity, pass);
    const Shuffle order(runs, choices, kRunOrder, choices.choose(kRunOrder, entity, pass));
    for (std::uint32_t i = 0; i < runs; ++i) {
      const std::uint64_t run = order.place_of(i);
      for (auto at = run * size / runs; at < (run + 1) * size / runs && numbers.size() < count;
           ++at) {
        numbers.push_back(static_cast<std::uint32_t>((cut + at) % size));
      }
    }
  }
  return numbers;
}

}  // namespace

WorkloadModel::WorkloadModel(std::span<const TraceJob> jobs, std::span<const std::uint32_t> which)
    : jobs_(jobs),
      start_(jobs.front().submit),
      length_(jobs.back().submit - start_),
      cycle_(later_arrivals(jobs, which), length_) {
  Duration last;
  for (const std::uint32_t job : which) {
    if (is_initial(jobs, job)) {
      initial_.push_back({.job = job});
      continue;
    }
    const Duration at = cycle_.even_time(jobs[job].submit - start_);
    later_.push_back({.job = job, .gap = at - last});
    last = at;
  }
  // The first job follows the last one: after the rest of the trace, and a mean gap.
  if (!later_.empty()) {
    const Duration all = cycle_.even_time(length_);
    later_[0].gap = later_[0].gap + all - last + all / static_cast<std::int64_t>(jobs.size());
  }
  fit_durations(initial_);
  fit_durations(later_);
}

void WorkloadModel::fit_durations(std::vector<Pattern>& patterns) {
  std::vector<Pattern*> sorted;
  sorted.reserve(patterns.size());
  for (Pattern& pattern : patterns) sorted.push_back(&pattern);
  const auto key = [&](const Pattern* of) {
    const TraceJob& job = jobs_[of->job];
    return std::make_tuple(job_size(job), ranked_duration(job), of->job);
  };
  std::sort(sorted.begin(), sorted.end(), [&](auto* a, auto* b) { return key(a) < key(b); });
  for (std::size_t first = 0, end = 0; first < sorted.size(); first = end) {
    const auto size = job_size(jobs_[sorted[first]->job]);
    while (end < sorted.size() && job_size(jobs_[sorted[end]->job]) == size) ++end;
    const std::size_t count = end - first;
    const std::size_t classes =
        std::clamp<std::size_t>(count / kClassJobsMin, 1, kDurationClassesMax);
    for (std::size_t of = 0; of < classes; ++of) {
      const std::size_t from = first + of * count / classes;
      const std::size_t to = first + (of + 1) * count / classes;
      const auto begin = static_cast<std::uint32_t>(by_duration_.size());
      for (std::size_t i = from; i < to; ++i) {
        sorted[i]->first = begin;
        sorted[i]->count = static_cast<std::uint32_t>(to - from);
        by_duration_.push_back(sorted[i]->job);
      }
    }
  }
}

std::uint64_t WorkloadModel::initial_count(const Options& options) const {
  return scaled_count(initial_.size(), options.scale_milli);
}

std::uint64_t WorkloadModel::later_count(const Options& options) const {
  const Int128 recorded = Int128{cycle_.even_time(length_).ns} * 1000;
  if (later_.empty() || recorded == 0) return 0;
  const Int128 wanted = Int128{cycle_.even_time(options.length.value_or(length_)).ns} *
                        options.scale_milli * static_cast<std::int64_t>(later_.size());
  return static_cast<std::uint64_t>(
      std::clamp<Int128>((wanted + recorded / 2) / recorded, 0, UINT32_MAX));
}

std::uint64_t WorkloadModel::count_of(std::span<const TraceJob> jobs, const Options& options) {
  std::vector<std::uint32_t> all(jobs.size());
  std::iota(all.begin(), all.end(), 0);
  const WorkloadModel model(jobs, all);
  return std::min<std::uint64_t>(model.initial_count(options) + model.later_count(options),
                                 UINT32_MAX);
}

TraceJob WorkloadModel::draw_job(const Pattern& pattern, std::uint64_t number, std::uint64_t entity,
                                 const Choices& choices) const {
  const std::span like = std::span(by_duration_).subspan(pattern.first, pattern.count);
  const std::size_t rank = choices.below(like.size(), kLikeJob, entity, number);
  TraceJob job = jobs_[like[rank]];
  job.name = jobs_[pattern.job].name;
  job.agent.clear();
  if (!job.duration || rank == 0 || rank + 1 == like.size()) return job;
  // Up to halfway to the nearer of its neighbours, on both sides. So the mean stays, and so do
  // durations that many jobs have, such as a time limit.
  Duration spread = std::min(*job.duration - ranked_duration(jobs_[like[rank - 1]]),
                             ranked_duration(jobs_[like[rank + 1]]) - *job.duration) /
                    2;
  if (job.estimate && *job.estimate >= *job.duration) {
    spread = std::min(spread, *job.estimate - *job.duration);
  }
  job.duration =
      choices.between(*job.duration - spread, *job.duration + spread, kNewDuration, entity, number);
  return job;
}

void WorkloadModel::draw_later(const Options& options, const Choices& choices,
                               std::vector<TraceJob>& made) const {
  const auto order = shuffled_runs(static_cast<std::uint32_t>(later_.size()), later_count(options),
                                   options.entity, choices);
  if (order.empty()) return;
  // The gaps are stretched to fill the length. The first one is split between both ends.
  Int128 all = 1;
  for (const std::uint32_t pattern : order) all += later_[pattern].gap.ns;
  const Int128 unit = all / INT64_MAX + 1;  // Keeps the product below within 128 bits.
  const Duration length = options.length.value_or(length_);
  const Duration even_length = cycle_.even_time(length);
  Int128 at = -choices.between({}, later_[order[0]].gap, kPhase, options.entity, 0).ns;
  for (std::size_t i = 0; i < order.size(); ++i) {
    const Pattern& pattern = later_[order[i]];
    at += pattern.gap.ns;
    const Duration even{static_cast<std::int64_t>(at / unit * even_length.ns / (all / unit))};
    TraceJob job = draw_job(pattern, made.size(), options.entity, choices);
    job.name += '+' + std::to_string(i / later_.size() + 1);
    submit_at(job, start_ + std::min(cycle_.real_time(even), length));
    made.push_back(std::move(job));
  }
}

std::vector<TraceJob> WorkloadModel::draw(const Options& options, const Choices& choices) const {
  const std::uint64_t initial = initial_count(options);
  std::vector<TraceJob> made;
  made.reserve(initial + later_count(options));
  const auto size = static_cast<std::uint32_t>(initial_.size());
  const Shuffle order(size, choices, kInitialOrder, options.entity);
  for (std::uint64_t i = 0; i < initial; ++i) {
    const Pattern& pattern = initial_[order.place_of(static_cast<std::uint32_t>(i % size))];
    made.push_back(draw_job(pattern, i, options.entity, choices));
    made.back().name += '+' + std::to_string(i / size + 1);
  }
  draw_later(options, choices, made);
  return made;
}

}  // namespace meseta
