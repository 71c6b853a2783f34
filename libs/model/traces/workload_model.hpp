// A WorkloadModel is fitted to the jobs of a recorded trace, and draws random workloads that
// resemble that trace.
//
// It assumes no family of distributions, because real traces fit none. Instead it puts pieces of
// the trace in a random order (a block bootstrap). Within a piece, jobs keep their sizes, their
// durations and the gaps between their arrivals, because these together decide which jobs overlap,
// and therefore how long jobs wait.
//
// 1. If the trace covers two days or more, the pieces are days (drawn_days.hpp).
// 2. A shorter trace of n jobs is cut into runs of about sqrt(n) consecutive jobs, at different
//    points for each seed. A larger scale shortens the gaps between arrivals.
// 3. The jobs that already exist when the trace begins are drawn separately, and are submitted at
//    the start of the workload.
//
// A drawn workload has no trend and no weekly cycle, and none of its jobs waits for another job.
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
    // The length of the period in which jobs arrive. If it is not set, the length of the trace is
    // used.
    std::optional<Duration> length;
    // The id that distinguishes the random choices for this workload from other random choices.
    std::uint64_t entity = 0;
    // The id for the random order of days. All selections of jobs from one trace share this id, so
    // they get the same order.
    std::uint64_t days_entity = 0;
    // True to use the model in even_model.cpp, which is only needed to replay older history files.
    bool even = false;
  };

  // Fits the model to the jobs whose indices are in `which`, over the period that all `jobs` cover.
  // `jobs` and `which` must be ordered by submission time. `jobs` must not be empty, and must
  // outlive the model.
  WorkloadModel(std::span<const TraceJob> jobs, std::span<const std::uint32_t> which);

  // Returns the number of jobs that a model of all `jobs` draws, capped at UINT32_MAX. If the model
  // draws whole days and `options.length` differs from the trace's length, the result is an
  // estimate that is based on the mean arrival rate.
  [[nodiscard]] static std::uint64_t count_of(std::span<const TraceJob> jobs,
                                              const Options& options);

  // Draws a workload, ordered by submission time. Each job is named after the recorded job that it
  // comes from, as `job+1`, `job+2` and so on.
  [[nodiscard]] std::vector<TraceJob> draw(const Options& options, const Choices& choices) const;

 private:
  [[nodiscard]] std::uint64_t initial_count(const Options& options) const;
  [[nodiscard]] std::uint64_t later_count(const Options& options) const;
  // These functions draw the order of the jobs. initial_order() returns indices in `jobs_` for the
  // initial jobs, and run_order() returns indices in `later_`.
  [[nodiscard]] std::vector<std::uint32_t> initial_order(const Options& options,
                                                         const Choices& choices) const;
  [[nodiscard]] std::vector<std::uint32_t> run_order(const Options& options,
                                                     const Choices& choices) const;
  [[nodiscard]] std::vector<TraceJob> draw_evenly(const Options& options,
                                                  const Choices& choices) const;
  // Returns the time between the submission of the job `later_[index]` and the submission of the
  // next job in `later_`.
  [[nodiscard]] Duration gap_after(std::uint32_t index) const;
  void draw_runs(const Options& options, const Choices& choices,
                 std::vector<TraceJob>& drawn) const;

  std::span<const TraceJob> jobs_;
  Duration start_;
  Duration length_;
  DailyCycle cycle_;
  // The indices in `jobs_` of the selected jobs that already exist when the trace begins. `later_`
  // has the indices of the other selected jobs.
  std::vector<std::uint32_t> initial_;
  std::vector<std::uint32_t> later_;
};

}  // namespace meseta
