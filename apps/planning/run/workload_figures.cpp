#include "planning/run/workload_figures.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <utility>

namespace meseta::planning {

namespace {

using Samples = std::vector<double>;
using MaybeNumber = std::optional<double>;

double seconds_of(Duration time) { return static_cast<double>(time.ns) / 1e9; }
double cpus_of_job(const TraceJob& job) {
  return job.tasks * static_cast<double>(job.cpus_milli) / 1000;
}
double mem_of_job(const TraceJob& job) { return job.tasks * static_cast<double>(job.mem_mib); }
double cards_of_job(const TraceJob& job) {
  return static_cast<double>(job.tasks) * job.cards * job.card_milli / 1000;
}

template <class Value>
Samples samples_of(JobList jobs, Value value) {
  Samples samples;
  samples.reserve(jobs.size());
  for (const TraceJob* job : jobs) samples.push_back(value(*job));
  return samples;
}

Samples durations_of(JobList jobs) {
  Samples samples;
  for (const TraceJob* job : jobs) {
    if (job->duration) samples.push_back(seconds_of(*job->duration));
  }
  return samples;
}

Samples gaps_of(JobList jobs) {
  Samples gaps;
  for (std::size_t i = 1; i < jobs.size(); ++i) {
    gaps.push_back(seconds_of(jobs[i]->submit - jobs[i - 1]->submit));
  }
  return gaps;
}

double sum_of_samples(const Samples& samples) {
  return std::accumulate(samples.begin(), samples.end(), 0.0);
}

MaybeNumber quotient_of(double a, double b) { return b > 0 ? MaybeNumber(a / b) : std::nullopt; }

MaybeNumber mean_of_samples(const Samples& samples) {
  return quotient_of(sum_of_samples(samples), static_cast<double>(samples.size()));
}

// Returns the smallest value that at least `percent` percent of the samples do not exceed.
MaybeNumber percentile_of(Samples samples, std::size_t percent) {
  if (samples.empty()) return std::nullopt;
  const auto at =
      samples.begin() + static_cast<std::ptrdiff_t>((samples.size() * percent + 99) / 100 - 1);
  std::nth_element(samples.begin(), at, samples.end());
  return *at;
}

// Returns the coefficient of variation, which is the standard deviation divided by the mean.
MaybeNumber variation_of(const Samples& samples) {
  const double mean = mean_of_samples(samples).value_or(0);
  double squares = 0;
  for (const double sample : samples) squares += (sample - mean) * (sample - mean);
  if (mean == 0) return std::nullopt;
  return std::sqrt(squares / static_cast<double>(samples.size())) / mean;
}

// Returns the index of dispersion: the variance of the number of jobs submitted per `window`,
// divided by the mean of that number.
MaybeNumber dispersion_of(JobList jobs, Duration window) {
  const std::int64_t windows = jobs.empty() ? 0 : (jobs.back()->submit - jobs[0]->submit) / window;
  if (windows < 2) return std::nullopt;
  Samples counts(static_cast<std::size_t>(windows));
  for (const TraceJob* job : jobs) {
    const std::int64_t at = (job->submit - jobs[0]->submit) / window;
    if (at < windows) ++counts[static_cast<std::size_t>(at)];
  }
  const double variation = variation_of(counts).value_or(0);
  return variation * variation * mean_of_samples(counts).value_or(0);
}

// Replaces each sample by its rank, shifted so that the mean of all ranks is 0. Equal samples get
// the mean of their ranks.
Samples ranks_of(Samples samples) {
  Samples sorted = samples;
  std::sort(sorted.begin(), sorted.end());
  for (double& sample : samples) {
    const auto [first, end] = std::equal_range(sorted.begin(), sorted.end(), sample);
    sample = static_cast<double>((first - sorted.begin()) - (sorted.end() - end)) / 2;
  }
  return samples;
}

// Returns Spearman's rank correlation between the jobs' CPUs and their durations.
MaybeNumber size_correlation_of(JobList jobs) {
  Samples sizes;
  for (const TraceJob* job : jobs) {
    if (job->duration) sizes.push_back(cpus_of_job(*job));
  }
  const Samples a = ranks_of(std::move(sizes));
  const Samples b = ranks_of(durations_of(jobs));
  const auto product = [](const Samples& x, const Samples& y) {
    return std::inner_product(x.begin(), x.end(), y.begin(), 0.0);
  };
  return quotient_of(product(a, b), std::sqrt(product(a, a) * product(b, b)));
}

// Returns the peak number of CPUs that would be in use if no job had to wait.
double peak_cpus_of(JobList jobs) {
  std::vector<std::pair<Duration, double>> changes;
  for (const TraceJob* job : jobs) {
    changes.emplace_back(job->submit, cpus_of_job(*job));
    if (job->duration) changes.emplace_back(job->submit + *job->duration, -cpus_of_job(*job));
  }
  std::sort(changes.begin(), changes.end());
  double used = 0;
  double peak = 0;
  for (const auto& [at, change] : changes) peak = std::max(peak, used += change);
  return peak;
}

void add_daily_cycle(JobList jobs, Duration start, std::vector<WorkloadFigure>& figures) {
  constexpr std::size_t kHours = 3;
  std::array<double, 24 / kHours> counts{};
  for (const TraceJob* job : jobs) {
    ++counts[static_cast<std::size_t>((job->submit - start) % days(1) / hours(kHours))];
  }
  const bool long_enough = !jobs.empty() && jobs.back()->submit - start >= days(1);
  for (std::size_t i = 0; i < counts.size(); ++i) {
    const std::string from = std::to_string(i * kHours);
    const std::string to = std::to_string((i + 1) * kHours);
    figures.push_back({"hours_" + from + "_" + to,
                       "jobs in hours " + from + " to " + to + " of a day",
                       WorkloadFigure::Unit::Fraction,
                       quotient_of(counts[i], long_enough ? static_cast<double>(jobs.size()) : 0)});
  }
}

MaybeNumber distance_of(Samples a, Samples b) {
  if (a.empty() || b.empty()) return std::nullopt;
  std::sort(a.begin(), a.end());
  std::sort(b.begin(), b.end());
  double distance = 0;
  for (std::size_t i = 0, j = 0; i < a.size() && j < b.size();) {
    const double value = std::min(a[i], b[j]);
    while (i < a.size() && a[i] <= value) ++i;
    while (j < b.size() && b[j] <= value) ++j;
    distance = std::max(distance, std::abs(static_cast<double>(i) / static_cast<double>(a.size()) -
                                           static_cast<double>(j) / static_cast<double>(b.size())));
  }
  return distance;
}

}  // namespace

std::vector<WorkloadFigure> workload_figures(JobList jobs, Duration start) {
  using enum WorkloadFigure::Unit;
  const auto count = static_cast<double>(jobs.size());
  const double length = jobs.empty() ? 0 : seconds_of(jobs.back()->submit - jobs[0]->submit);
  const Samples tasks = samples_of(jobs, [](const TraceJob& job) { return job.tasks; });
  const Samples cpus = samples_of(jobs, cpus_of_job);
  const Samples gaps = gaps_of(jobs);
  const Samples durations = durations_of(jobs);
  const Samples failed = samples_of(
      jobs, [](const TraceJob& job) { return job.outcome == TraceOutcome::Failed ? 1 : 0; });
  const double work = sum_of_samples(samples_of(jobs, [](const TraceJob& job) {
    return cpus_of_job(job) * seconds_of(job.duration.value_or(Duration{}));
  }));
  std::vector<WorkloadFigure> figures = {
      {"jobs", "jobs", Number, count},
      {"tasks", "tasks", Number, sum_of_samples(tasks)},
      {"length_s", "first to last submission", Seconds, length},
      {"gap_mean_s", "gap between jobs, mean", Seconds, mean_of_samples(gaps)},
      {"gap_p50_s", "gap between jobs, median", Seconds, percentile_of(gaps, 50)},
      {"gap_variation", "variation of gaps", Number, variation_of(gaps)},
      {"dispersion_hour", "hourly dispersion", Number, dispersion_of(jobs, hours(1))},
      {"dispersion_day", "daily dispersion", Number, dispersion_of(jobs, days(1))},
      {"cpus_mean", "CPUs per job, mean", Number, mean_of_samples(cpus)},
      {"cpus_max", "CPUs per job, largest", Number, percentile_of(cpus, 100)},
      {"mem_mean", "MiB per job, mean", Number, mean_of_samples(samples_of(jobs, mem_of_job))},
      {"cards_mean", "GPU cards per job, mean", Number,
       mean_of_samples(samples_of(jobs, cards_of_job))},
      {"duration_mean_s", "duration, mean", Seconds, mean_of_samples(durations)},
      {"duration_p50_s", "duration, median", Seconds, percentile_of(durations, 50)},
      {"duration_p99_s", "duration, 99th percentile", Seconds, percentile_of(durations, 99)},
      {"size_duration_correlation", "correlation of CPUs and duration", Number,
       size_correlation_of(jobs)},
      {"failed", "jobs that fail", Fraction, mean_of_samples(failed)},
      {"load_mean", "CPUs needed, mean", Number,
       quotient_of(work, durations.size() == jobs.size() ? length : 0)},
      {"load_peak", "CPUs needed, peak", Number, peak_cpus_of(jobs)}};
  add_daily_cycle(jobs, start, figures);
  return figures;
}

std::vector<WorkloadFigure> workload_distances(JobList recorded, JobList drawn) {
  using enum WorkloadFigure::Unit;
  // The gaps are compared in whole seconds, because most traces do not record finer times.
  const auto rounded = [](Samples times) {
    for (double& time : times) time = std::round(time);
    return times;
  };
  return {
      {"gaps", "gaps", Number, distance_of(rounded(gaps_of(recorded)), rounded(gaps_of(drawn)))},
      {"cpus", "CPUs", Number,
       distance_of(samples_of(recorded, cpus_of_job), samples_of(drawn, cpus_of_job))},
      {"durations", "durations", Number, distance_of(durations_of(recorded), durations_of(drawn))}};
}

}  // namespace meseta::planning
