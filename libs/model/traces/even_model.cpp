// This file has the part of WorkloadModel that is only used to replay history files whose scenario
// has an encoding version below 13.
//
// Runs of consecutive jobs keep the gaps between their arrivals, measured on the even clock of
// DailyCycle. The jobs of each size are split by duration into up to ten classes, and each drawn
// job gets a new duration from its class.
#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

#include "engine/base/int128.hpp"
#include "model/traces/scaling.hpp"
#include "model/traces/workload_model.hpp"

namespace meseta {

namespace {

constexpr Site kEvenPhase("trace.model.phase");
constexpr Site kLikeJob("trace.model.like");
constexpr Site kNewDuration("trace.model.duration");

constexpr std::size_t kDurationClassesMax = 10;
constexpr std::size_t kClassJobsMin = 10;

auto job_size(const TraceJob& job) {
  return std::tie(job.tasks, job.cpus_milli, job.mem_mib, job.disk_mib, job.cards, job.card_milli,
                  job.models, job.priority);
}

// Returns the duration by which the job is sorted. A job that never ends counts as the longest.
Duration ranked_duration(const TraceJob& job) { return job.duration.value_or(Duration{INT64_MAX}); }

class DurationClasses {
 public:
  DurationClasses(std::span<const TraceJob> jobs, std::vector<std::uint32_t> which)
      : jobs_(jobs), sorted_(std::move(which)), class_of_(jobs.size()) {
    const auto key = [&](std::uint32_t job) {
      return std::make_tuple(job_size(jobs[job]), ranked_duration(jobs[job]), job);
    };
    std::sort(sorted_.begin(), sorted_.end(), [&](auto a, auto b) { return key(a) < key(b); });
    for (std::size_t first = 0, end = 0; first < sorted_.size(); first = end) {
      const auto size = job_size(jobs[sorted_[first]]);
      while (end < sorted_.size() && job_size(jobs[sorted_[end]]) == size) ++end;
      const std::size_t count = end - first;
      const std::size_t classes =
          std::clamp<std::size_t>(count / kClassJobsMin, 1, kDurationClassesMax);
      for (std::size_t of = 0; of < classes; ++of) {
        const std::size_t from = first + of * count / classes;
        const auto like =
            std::span(sorted_).subspan(from, first + (of + 1) * count / classes - from);
        for (const std::uint32_t job : like) class_of_[job] = like;
      }
    }
  }

  // Returns a random job from the class of the job `recorded`, with a slightly varied duration.
  // `number` is the position of the new job in the workload. The caller sets the submission time.
  [[nodiscard]] TraceJob draw(std::uint32_t recorded, std::uint64_t number, std::uint64_t entity,
                              const Choices& choices) const {
    const std::span like = class_of_[recorded];
    const std::size_t rank = choices.below(like.size(), kLikeJob, entity, number);
    TraceJob job = jobs_[like[rank]];
    job.name = jobs_[recorded].name;
    job.agent.clear();
    if (!job.duration || rank == 0 || rank + 1 == like.size()) return job;
    // Vary the duration in both directions, by up to half the distance to the nearest duration in
    // the class. This preserves the mean, and also preserves durations that many jobs share, such
    // as a time limit.
    Duration spread = std::min(*job.duration - ranked_duration(jobs_[like[rank - 1]]),
                               ranked_duration(jobs_[like[rank + 1]]) - *job.duration) /
                      2;
    if (job.estimate && *job.estimate >= *job.duration) {
      spread = std::min(spread, *job.estimate - *job.duration);
    }
    job.duration = choices.between(*job.duration - spread, *job.duration + spread, kNewDuration,
                                   entity, number);
    return job;
  }

 private:
  std::span<const TraceJob> jobs_;
  // The indices of the jobs, sorted by size and then by duration.
  std::vector<std::uint32_t> sorted_;
  // The class of each job, as a range of `sorted_`.
  std::vector<std::span<const std::uint32_t>> class_of_;
};

}  // namespace

std::vector<TraceJob> WorkloadModel::draw_evenly(const Options& options,
                                                 const Choices& choices) const {
  std::vector<TraceJob> drawn;
  const DurationClasses initial(jobs_, initial_);
  for (const std::uint32_t job : initial_order(options, choices)) {
    const std::size_t number = drawn.size();
    drawn.push_back(initial.draw(job, number, options.entity, choices));
    drawn.back().name += '+' + std::to_string(number / initial_.size() + 1);
  }
  const std::vector<std::uint32_t> order = run_order(options, choices);
  if (order.empty()) return drawn;
  std::vector<Duration> gaps;
  Duration last;
  for (const std::uint32_t job : later_) {
    const Duration at = cycle_.even_time(jobs_[job].submit - start_);
    gaps.push_back(at - std::exchange(last, at));
  }
  const Duration recorded = cycle_.even_time(length_);
  gaps[0] = gaps[0] + recorded - last + recorded / static_cast<std::int64_t>(jobs_.size());
  Int128 all = 1;
  for (const std::uint32_t index : order) all += gaps[index].ns;
  // Dividing by this unit keeps the product in the loop below within 128 bits.
  const Int128 unit = all / INT64_MAX + 1;
  const Duration length = options.length.value_or(length_);
  const Duration even_length = cycle_.even_time(length);
  const DurationClasses later(jobs_, later_);
  Int128 at = -choices.between({}, gaps[order[0]], kEvenPhase, options.entity, 0).ns;
  for (std::size_t i = 0; i < order.size(); ++i) {
    at += gaps[order[i]].ns;
    const Duration even{static_cast<std::int64_t>(at / unit * even_length.ns / (all / unit))};
    TraceJob job = later.draw(later_[order[i]], drawn.size(), options.entity, choices);
    job.name += '+' + std::to_string(i / later_.size() + 1);
    submit_at(job, start_ + std::min(cycle_.real_time(even), length));
    drawn.push_back(std::move(job));
  }
  return drawn;
}

}  // namespace meseta
