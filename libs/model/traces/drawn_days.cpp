#include "model/traces/drawn_days.hpp"

#include <algorithm>
#include <array>

#include "model/traces/shuffle.hpp"

namespace meseta {

namespace {

constexpr Site kDayOrder("trace.model.days");
constexpr Site kAnyDay("trace.model.any_day");
constexpr Site kDayPart("trace.model.part");
constexpr Site kLayerDelay("trace.model.delay");

// The maximum random delay of a job in any layer but the first. A scale above 1 overlays several
// drawn workloads, called layers. Two layers can use the same day at the same time, and without the
// delay their jobs would arrive in pairs.
constexpr Duration kLayerDelayMax = minutes(10);

// Returns the hour of the first day at which the fewest tasks run, as the time since the first
// submission. Only hours that are followed by two whole days of the trace are considered.
Duration quietest_hour(std::span<const TraceJob> jobs, Duration length) {
  std::array<std::uint64_t, 24> running{};
  for (const TraceJob& job : jobs) {
    const Duration begin = job.submit - jobs.front().submit;
    // Ignore the whole days in a job's duration, because they add the same amount to every hour.
    const Duration end = begin + job.duration.value_or(Duration{}) % days(1);
    for (std::int64_t hour = begin / hours(1) + 1; hours(hour) < end; ++hour) {
      running[hour % 24] += job.tasks;
    }
  }
  const std::int64_t possible = std::min<std::int64_t>((length - days(2)) / hours(1) + 1, 24);
  return hours(std::min_element(running.begin(), running.begin() + possible) - running.begin());
}

class DayDrawer {
 public:
  DayDrawer(std::span<const TraceJob> jobs, std::span<const std::uint32_t> which,
            const WorkloadModel::Options& options, const Choices& choices)
      : options_(options),
        choices_(choices),
        recorded_(jobs.back().submit - jobs.front().submit),
        length_(options.length.value_or(recorded_)),
        cut_(quietest_hour(jobs, recorded_)) {
    times_.reserve(which.size());
    for (const std::uint32_t job : which) times_.push_back(jobs[job].submit - jobs.front().submit);
  }

  std::vector<DrawnArrival> draw() {
    for (left_milli_ = options_.scale_milli; left_milli_ > 0; left_milli_ -= 1000) {
      for (filled_until_ = {}; filled_until_ <= length_; ++pass_) add_pass();
    }
    std::sort(arrivals_.begin(), arrivals_.end());
    return std::move(arrivals_);
  }

 private:
  void add_pass() {
    const auto whole = static_cast<std::uint32_t>((recorded_ - cut_) / days(1));
    const Duration any = days(
        static_cast<std::int64_t>(choices_.below(whole, kAnyDay, options_.days_entity, pass_)));
    // If the workload is shorter than the trace, take the head from a random day. Otherwise a short
    // workload would be the same for all seeds.
    add_piece(length_ < recorded_ ? any : Duration{}, cut_);
    const Shuffle order(whole, choices_, kDayOrder,
                        choices_.choose(kDayOrder, options_.days_entity, pass_));
    for (std::uint32_t i = 0; i < whole && filled_until_ <= length_; ++i) {
      add_piece(cut_ + days(order.place_of(i)), days(1));
    }
    const Duration tail = cut_ + days(whole);
    add_piece(tail, recorded_ + nanoseconds(1) - tail);
    const Duration of_day = recorded_ % days(1) + nanoseconds(1);
    add_piece(any + of_day, days(1) - of_day);
  }

  [[nodiscard]] std::uint32_t jobs_before(Duration time) const {
    return static_cast<std::uint32_t>(std::lower_bound(times_.begin(), times_.end(), time) -
                                      times_.begin());
  }

  void add_piece(Duration from, Duration span) {
    span = std::min(span, length_ + nanoseconds(1) - filled_until_);
    const std::uint32_t first = jobs_before(from);
    const std::uint32_t count = jobs_before(from + span) - first;
    const Shuffle part(count, choices_, kDayPart,
                       choices_.choose(kDayPart, options_.entity, arrivals_.size()));
    carry_milli_ += count * std::min<std::int64_t>(left_milli_, 1000);
    for (std::uint32_t i = 0; carry_milli_ >= 1000; ++i, carry_milli_ -= 1000) {
      const std::uint32_t job = first + (left_milli_ < 1000 ? part.place_of(i) : i);
      arrivals_.emplace_back(std::min(filled_until_ + times_[job] - from + delay_of(job), length_),
                             job);
    }
    filled_until_ = filled_until_ + span;
  }

  [[nodiscard]] Duration delay_of(std::uint32_t job) const {
    if (left_milli_ == options_.scale_milli || job + 1 == times_.size()) return {};
    const Duration most = std::min(times_[job + 1] - times_[job], kLayerDelayMax);
    return choices_.between({}, most, kLayerDelay, options_.entity, arrivals_.size());
  }

  const WorkloadModel::Options& options_;
  const Choices& choices_;
  Duration recorded_;
  Duration length_;
  Duration cut_;
  std::vector<Duration> times_;
  // The part of the scale, in thousandths, that the current layer and the later layers still have
  // to draw.
  std::int64_t left_milli_ = 0;
  // The fraction of a job, in thousandths, that is carried over to the next piece. It starts at one
  // half, so that the number of jobs is rounded to the nearest integer.
  std::int64_t carry_milli_ = 500;
  std::uint64_t pass_ = 0;
  Duration filled_until_;  // The time up to which the current layer has been filled.
  std::vector<DrawnArrival> arrivals_;
};

}  // namespace

std::vector<DrawnArrival> drawn_days(std::span<const TraceJob> jobs,
                                     std::span<const std::uint32_t> which,
                                     const WorkloadModel::Options& options,
                                     const Choices& choices) {
  return DayDrawer(jobs, which, options, choices).draw();
}

}  // namespace meseta
