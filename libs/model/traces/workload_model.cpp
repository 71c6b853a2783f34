#include "model/traces/workload_model.hpp"

#include <algorithm>
#include <numeric>
#include <string>

#include "engine/base/int128.hpp"
#include "model/traces/drawn_days.hpp"
#include "model/traces/job_links.hpp"
#include "model/traces/scaling.hpp"
#include "model/traces/shuffle.hpp"

namespace meseta {

namespace {

constexpr Site kFirstCut("trace.model.cut");
constexpr Site kRunOrder("trace.model.runs");
constexpr Site kInitialOrder("trace.model.initial");
constexpr Site kPhase("trace.model.phase");

// Returns true if the job already exists when the trace begins, which is assumed if it is one of
// several jobs at the first submission time. A single job at that time is an ordinary arrival,
// unless it is the only job of the trace.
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

// Returns a copy of a recorded job that is submitted at the time `at`. `use` says how often the job
// has been drawn, starting at 1, and becomes part of its name.
TraceJob modelled_job(TraceJob job, std::uint64_t use, Duration at) {
  job.name += '+' + std::to_string(use);
  job.agent.clear();
  job.recorded_wait.reset();
  unlink_job(job);
  submit_at(job, at);
  return job;
}

// Returns `count` numbers below `size`, as runs of consecutive numbers in a random order. Every
// number is used once before any number is used again.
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
  for (const std::uint32_t job : which) (is_initial(jobs, job) ? initial_ : later_).push_back(job);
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

Duration WorkloadModel::gap_after(std::uint32_t index) const {
  const Duration at = jobs_[later_[index]].submit;
  if (index + 1 < later_.size()) return jobs_[later_[index + 1]].submit - at;
  // After the last job, wrap around to the first job. The gap is the remaining time of the trace,
  // plus the time before the first job, plus one mean gap.
  return jobs_[later_[0]].submit + length_ - at + length_ / static_cast<std::int64_t>(jobs_.size());
}

void WorkloadModel::draw_runs(const Options& options, const Choices& choices,
                              std::vector<TraceJob>& drawn) const {
  const std::vector<std::uint32_t> order = run_order(options, choices);
  if (order.empty()) return;
  // Scale the gaps so that the jobs fill the whole length. The gap after the last job is split at a
  // random point between the start and the end of the workload.
  Int128 all = 1;
  for (const std::uint32_t index : order) all += gap_after(index).ns;
  // Dividing by this unit keeps the product in the loop below within 128 bits.
  const Int128 unit = all / INT64_MAX + 1;
  const Duration length = options.length.value_or(length_);
  Int128 at = choices.between({}, gap_after(order.back()), kPhase, options.entity, 0).ns;
  for (std::size_t i = 0; i < order.size(); ++i) {
    const Duration time{static_cast<std::int64_t>(at / unit * length.ns / (all / unit))};
    drawn.push_back(modelled_job(jobs_[later_[order[i]]], i / later_.size() + 1, start_ + time));
    at += gap_after(order[i]).ns;
  }
}

std::vector<std::uint32_t> WorkloadModel::initial_order(const Options& options,
                                                        const Choices& choices) const {
  const auto size = static_cast<std::uint32_t>(initial_.size());
  const Shuffle shuffle(size, choices, kInitialOrder, options.entity);
  std::vector<std::uint32_t> order(initial_count(options));
  for (std::size_t i = 0; i < order.size(); ++i) {
    order[i] = initial_[shuffle.place_of(static_cast<std::uint32_t>(i % size))];
  }
  return order;
}

std::vector<std::uint32_t> WorkloadModel::run_order(const Options& options,
                                                    const Choices& choices) const {
  return shuffled_runs(static_cast<std::uint32_t>(later_.size()), later_count(options),
                       options.entity, choices);
}

std::vector<TraceJob> WorkloadModel::draw(const Options& options, const Choices& choices) const {
  if (options.even) return draw_evenly(options, choices);
  std::vector<TraceJob> drawn;
  drawn.reserve(initial_count(options) + later_count(options));
  for (const std::uint32_t job : initial_order(options, choices)) {
    drawn.push_back(modelled_job(jobs_[job], drawn.size() / initial_.size() + 1, start_));
  }
  if (length_ < DailyCycle::kLengthMin) {
    draw_runs(options, choices, drawn);
    return drawn;
  }
  std::vector<std::uint32_t> uses(later_.size());
  for (const auto& [at, index] : drawn_days(jobs_, later_, options, choices)) {
    drawn.push_back(modelled_job(jobs_[later_[index]], ++uses[index], start_ + at));
  }
  return drawn;
}

}  // namespace meseta
