#include "planning/run/job_figures.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "model/results/quantiles.hpp"

namespace meseta::planning {

namespace {

// When the slowdown is computed, a job that runs for less than this time counts as running for this
// time. This is the usual bounded slowdown of the scheduling literature.
constexpr Duration kSlowdownBound = seconds(10);

class JobFigures {
 public:
  void add(const JobBook::Job& job, Time end) {
    const bool waits = job.waiting > 0;
    ++summary_.submitted;
    ++(waits ? summary_.pending : job.withdrawn ? summary_.withdrawn : summary_.started);
    if (job.too_large) {
      ++summary_.too_large;
      return;
    }
    if (job.requeued) ++summary_.requeued;
    if (job.split || (waits && job.launched != kTimeMax)) ++summary_.split;
    const Duration waited =
        job.waited + (waits ? std::max(end - job.since, Duration{}) : Duration{});
    waiting_.add(waited);
    if (job.withdrawn || !job.runs) return;
    const Int128 milli =
        Int128{(waited + *job.runs).ns} * 1000 / std::max(*job.runs, kSlowdownBound).ns;
    slowdown_.add(Duration{std::max<std::int64_t>(static_cast<std::int64_t>(milli), 1000)});
  }

  JobSummary summary() {
    summary_.waiting = waiting_.spread();
    const Spread of = slowdown_.spread();
    summary_.slowdown = {of.count, of.p50.ns, of.p90.ns, of.p99.ns, of.max.ns, of.mean.ns};
    return summary_;
  }

 private:
  JobSummary summary_;
  Quantiles waiting_;
  // The slowdowns, stored as durations in which one nanosecond represents 0.001.
  Quantiles slowdown_;
};

}  // namespace

void fill_job_figures(const Census& census, Time end, Summary& summary) {
  JobFigures all;
  for (const auto& [framework, book] : census.jobs()) {
    JobFigures of_framework;
    for (const JobBook::Job& job : book.jobs()) {
      of_framework.add(job, end);
      all.add(job, end);
    }
    summary.frameworks_detail[framework].jobs = of_framework.summary();
  }
  summary.jobs = all.summary();
}

}  // namespace meseta::planning
