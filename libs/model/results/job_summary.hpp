// JobSummary is the part of a summary that describes the jobs from traces. Each job counts once,
// regardless of its number of tasks. See fields.hpp for the visitor interface.
#pragma once

#include <cstdint>

#include "model/results/measure.hpp"
#include "model/results/quantiles.hpp"

namespace meseta {

// The distribution of job slowdowns, in thousandths. A job's slowdown is its waiting time plus its
// running time, relative to its running time. The values are valid only if `count` is above 0.
struct Slowdown {
  std::uint64_t count = 0;
  std::int64_t p50 = 0;
  std::int64_t p90 = 0;
  std::int64_t p99 = 0;
  std::int64_t max = 0;
  std::int64_t mean = 0;

  friend bool operator==(const Slowdown&, const Slowdown&) = default;
};

// The counts and waiting times of jobs. The counts satisfy submitted = started + withdrawn +
// pending.
struct JobSummary {
  std::uint64_t submitted = 0;
  std::uint64_t started = 0;
  std::uint64_t withdrawn = 0;
  std::uint64_t pending = 0;
  std::uint64_t requeued = 0;  // Jobs that had to wait again after they were lost or preempted.
  std::uint64_t split = 0;     // Jobs whose tasks were launched at different times.
  Spread waiting;
  Slowdown slowdown;
  // Jobs that are too large for the cluster. They count as pending, but are left out of `waiting`
  // and `slowdown`.
  std::uint64_t too_large = 0;

  friend bool operator==(const JobSummary&, const JobSummary&) = default;
};

template <class V>
void visit_job_counts(const JobSummary& jobs, V& v) {
  v.open("jobs", "");
  v.measure("submitted", Measure::count(jobs.submitted), "");
  v.measure("started", Measure::count(jobs.started), "");
  v.measure("withdrawn", Measure::count(jobs.withdrawn), "");
  v.measure("pending", Measure::count(jobs.pending), "");
  v.measure("requeued", Measure::count(jobs.requeued), "");
  v.measure("split", Measure::count(jobs.split), "");
  v.close();
}

template <class V>
void visit_slowdown(const Slowdown& slowdown, V& v) {
  const auto measure = [&](std::int64_t milli) {
    return slowdown.count > 0 ? Measure::thousandths(milli)
                              : Measure::absent(Measure::Unit::Thousandths);
  };
  v.open("job_slowdown", "");
  v.measure("p50", measure(slowdown.p50), "");
  v.measure("p90", measure(slowdown.p90), "");
  v.measure("p99", measure(slowdown.p99), "");
  v.measure("max", measure(slowdown.max), "");
  v.measure("mean", measure(slowdown.mean), "");
  v.close();
}

}  // namespace meseta
