// WorkloadModel is a model that is fitted to recorded jobs. It draws workloads that are like them.
//
// It assumes no family of distributions, as real traces fit none. Its parts:
//
// 1. The rate of arrivals in each hour of the day (DailyCycle).
// 2. Bursts. The n recorded jobs are cut into runs of about sqrt(n) jobs, at other places for each
//    seed. A workload is a random order of runs, and then another, until it has enough jobs. A job
//    has the size of the recorded one, and its gap to the job before on the even clock.
// 3. Durations. Those of each size are split into up to ten classes, from short to long. A job
//    draws a new duration from the class of the recorded one, with its outcome and its estimate.
// 4. The jobs that are there when the trace begins. They are drawn apart, and come at the start.
//
// The number of jobs is the same for all seeds: the recorded rate, times the length and the scale.
// A model has no trend and no weekly cycle.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "engine/base/choices.hpp"
#include "model/traces/daily_cycle.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

class WorkloadModel {
 public:
  struct Options {
    std::int64_t scale_milli = 1000;
    std::optional<Duration> length;  // Of the arrivals. Without: as recorded.
    std::uint64_t entity = 0;        // Names the random choices.
  };

  // Fitted to the jobs with the indices `which`, over the time of all `jobs`. Both are ordered by
  // submission. `jobs` is not empty, and must outlive the model.
  WorkloadModel(std::span<const TraceJob> jobs, std::span<const std::uint32_t> which);

  // The number of jobs that a model of all `jobs` draws, or UINT32_MAX if that is less.
  [[nodiscard]] static std::uint64_t count_of(std::span<const TraceJob> jobs,
                                              const Options& options);

  // Ordered by submission. A job is named after the recorded one: `job+1`, `job+2` and so on.
  [[nodiscard]] std::vector<TraceJob> draw(const Options& options, const Choices& choices) const;

 private:
  // A recorded job.
  struct Pattern {
    std::uint32_t job = 0;
    Duration gap;             // On the even clock.
    std::uint32_t first = 0;  // Its class of durations is by_duration_[first, first + count).
    std::uint32_t count = 0;
  };

  void fit_durations(std::vector<Pattern>& patterns);
  [[nodiscard]] std::uint64_t initial_count(const Options& options) const;
  [[nodiscard]] std::uint64_t later_count(const Options& options) const;
  // The job with this number in the workload, without its time of submission.
  [[nodiscard]] TraceJob draw_job(const Pattern& pattern, std::uint64_t number,
                                  std::uint64_t entity, const Choices& choices) const;
  void draw_later(const Options& options, const Choices& choices,
                  std::vector<TraceJob>& made) const;

  std::span<const TraceJob> jobs_;
  Duration start_;
  Duration length_;
  DailyCycle cycle_;
  std::vector<Pattern> initial_;
  std::vector<Pattern> later_;
  std::vector<std::uint32_t> by_duration_;  // Indices of jobs, by size and then by duration.
};

}  // namespace meseta
