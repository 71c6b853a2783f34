// WorkloadModel is a model that is fitted to recorded jobs. It draws workloads that are like them.
//
// It assumes no family of distributions, as real traces fit none. It puts pieces of the trace in a
// random order (a block bootstrap). In a piece, jobs keep their sizes, durations and gaps, because
// these together decide which jobs overlap, and so how long they wait.
//
// 1. In a trace of two days or more, the pieces are days (drawn_days.hpp).
// 2. A shorter trace of n jobs is cut into runs of about sqrt(n) jobs, at other places for each
//    seed. The gaps shrink with the scale.
// 3. The jobs that are there when the trace begins are drawn apart, and come at the start.
//
// A model has no trend and no weekly cycle, and none of its jobs waits for another.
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
    std::uint64_t days_entity = 0;   // Names the order of days, which selections of a trace share.
    bool even = false;               // Only for older histories, see even_model.cpp.
  };

  // Fitted to the jobs with the indices `which`, over the time of all `jobs`. Both are ordered by
  // submission. `jobs` is not empty, and must outlive the model.
  WorkloadModel(std::span<const TraceJob> jobs, std::span<const std::uint32_t> which);

  // The number of jobs that a model of all `jobs` draws, or UINT32_MAX if that is less. With days
  // and another length than the recorded one, it is the number at the mean rate.
  [[nodiscard]] static std::uint64_t count_of(std::span<const TraceJob> jobs,
                                              const Options& options);

  // Ordered by submission. A job is named after the recorded one: `job+1`, `job+2` and so on.
  [[nodiscard]] std::vector<TraceJob> draw(const Options& options, const Choices& choices) const;

 private:
  [[nodiscard]] std::uint64_t initial_count(const Options& options) const;
  [[nodiscard]] std::uint64_t later_count(const Options& options) const;
  // Indices of jobs, and indices in `later_`.
  [[nodiscard]] std::vector<std::uint32_t> initial_order(const Options& options,
                                                         const Choices& choices) const;
  [[nodiscard]] std::vector<std::uint32_t> run_order(const Options& options,
                                                     const Choices& choices) const;
  [[nodiscard]] std::vector<TraceJob> draw_evenly(const Options& options,
                                                  const Choices& choices) const;
  // From the job with this index in `later_` to the next one.
  [[nodiscard]] Duration gap_after(std::uint32_t index) const;
  void draw_runs(const Options& options, const Choices& choices, std::vector<TraceJob>& made) const;

  std::span<const TraceJob> jobs_;
  Duration start_;
  Duration length_;
  DailyCycle cycle_;
  std::vector<std::uint32_t> initial_;  // Indices of jobs, like `later_`.
  std::vector<std::uint32_t> later_;
};

}  // namespace meseta
