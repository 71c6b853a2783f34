#include "planning/run/recorded_figures.hpp"

#include <algorithm>
#include <functional>

#include "engine/base/int128.hpp"

namespace meseta::planning {

namespace {

// ComparedSide accumulates one side of the comparison: the jobs as they ran in the real cluster, or
// as they ran in the simulation. Times are measured from the start of the trace.
class ComparedSide {
 public:
  explicit ComparedSide(Duration horizon) : horizon_(horizon) {}

  // Adds a job. `start` has no value if the job never ran.
  void add(const TraceJob& job, Duration waited, std::optional<Duration> start) {
    waiting_.add(std::min(waited, std::max(horizon_ - job.submit, Duration{})));
    first_ = std::min(first_, job.submit);
    if (!start) return extend_to(job.submit + waited);
    const Duration end = job.duration ? std::min(*start + *job.duration, horizon_) : horizon_;
    extend_to(end);
    const Int128 micros = Int128{std::max(end - *start, Duration{}).ns / 1000} * job.tasks;
    cpus_ += micros * job.cpus_milli;
    mem_ += micros * job.mem_mib * 1000;
    gpus_ += micros * job.cards * job.card_milli;
  }

  [[nodiscard]] Spread waiting() { return waiting_.spread(); }
  [[nodiscard]] Duration makespan() const { return std::max(last_ - first_, Duration{}); }
  [[nodiscard]] Utilization use_of(const Usage::Amounts& total) const {
    const auto part = [&](Int128 held, std::int64_t all) {
      return fraction_of(static_cast<Uint128>(held),
                         static_cast<Uint128>(Int128{all} * (makespan().ns / 1000)));
    };
    return {part(cpus_, total[Usage::Cpus]), part(mem_, total[Usage::Mem]),
            part(gpus_, total[Usage::Gpus])};
  }

 private:
  void extend_to(Duration time) { last_ = std::max(last_, std::min(time, horizon_)); }

  Duration horizon_;
  Duration first_ = horizon_;
  Duration last_;
  Quantiles waiting_;
  Int128 cpus_ = 0;
  Int128 mem_ = 0;
  Int128 gpus_ = 0;
};

// Returns true if `job` points into one of the scenario's original traces. Jobs that are drawn at
// random from a trace are copies with other submission times, so their recorded waits do not apply.
bool is_as_recorded(const TraceJob* job, const Scenario& scenario) {
  return std::any_of(scenario.traces.begin(), scenario.traces.end(), [&](const TraceSpec& trace) {
    const std::less<> before;
    return !before(job, trace.jobs.data()) && before(job, trace.jobs.data() + trace.jobs.size());
  });
}

RecordedFigures figures_of_ledgers(const EndedRun& run, const std::vector<const JobBook*>& books) {
  const Duration horizon = run.scenario.duration.value_or(Duration{INT64_MAX});
  ComparedSide real(horizon);
  ComparedSide simulated(horizon);
  std::uint64_t jobs = 0;
  for (const JobBook* const book : books) {
    if (book->jobs().empty() || !is_as_recorded(book->jobs().front().recorded, run.scenario))
      continue;
    for (const JobBook::Job& one : book->jobs()) {
      const TraceJob& job = *one.recorded;
      if (!job.recorded_wait || one.too_large) continue;
      ++jobs;
      real.add(job, *job.recorded_wait, job.submit + *job.recorded_wait);
      const bool waits = one.waiting > 0;
      const bool ran = !waits && !one.withdrawn && one.launched != kTimeMax;
      simulated.add(job,
                    one.waited + (waits ? std::max(run.end - one.since, Duration{}) : Duration{}),
                    ran ? std::optional(one.launched - run.begin) : std::nullopt);
    }
  }
  if (jobs == 0) return {};
  return {.jobs = jobs,
          .waiting = real.waiting(),
          .simulated_waiting = simulated.waiting(),
          .utilization = real.use_of(run.usage.total()),
          .simulated_utilization = simulated.use_of(run.usage.total()),
          .makespan = real.makespan(),
          .simulated_makespan = simulated.makespan()};
}

}  // namespace

RecordedFigures recorded_figures(const EndedRun& run, const Census& census) {
  std::vector<const JobBook*> books;
  books.reserve(census.jobs().size());
  for (const auto& [framework, book] : census.jobs()) books.push_back(&book);
  return figures_of_ledgers(run, books);
}

std::map<std::uint32_t, RecordedFigures> recorded_by_framework(const EndedRun& run,
                                                               const Census& census) {
  std::map<std::uint32_t, RecordedFigures> by_framework;
  if (census.jobs().size() < 2) return by_framework;
  for (const auto& [framework, book] : census.jobs())
    by_framework[framework] = figures_of_ledgers(run, {&book});
  return by_framework;
}

}  // namespace meseta::planning
