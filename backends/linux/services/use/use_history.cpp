#include "backends/linux/services/use/use_history.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace meseta {

namespace {

std::string_view companion_in(std::string_view task) {
  return task.substr(std::min(task.size(), instance_in(task).size() + 1));
}

// Returns true if `task` was launched after `other`. The two names must differ only in their launch
// numbers.
bool is_launched_later(const std::string& task, const std::string& other) {
  return task.size() == other.size() ? task > other : task.size() > other.size();
}

UseFigures::Number known_use(float value) {
  return value < 0 ? std::nullopt : UseFigures::Number(std::llround(value));
}

std::int32_t steps_until(Time time, Duration step) {
  return static_cast<std::int32_t>((time - Time{}) / step);
}

// Appends `item`, and drops the oldest item if the list already has `most` items. The full capacity
// is reserved at once, because many lists that grow at the same pace would fragment the heap.
template <class Item>
void push_bounded(std::vector<Item>& items, const Item& item, std::size_t most) {
  if (items.size() == most) items.erase(items.begin());
  items.reserve(most);
  items.push_back(item);
}

}  // namespace

std::string_view instance_in(std::string_view task) {
  return task.substr(0, task.find('.', task.find('.') + 1));
}

void UseHistory::Mean::add(const UseFigures::Number& value, Duration span) {
  if (!value) return;
  const double duration_s = static_cast<double>(span.ns) / 1e9;
  sum += static_cast<double>(*value) * duration_s;
  weight += duration_s;
}

float UseHistory::Mean::value() const {
  return weight > 0 ? static_cast<float>(sum / weight) : kUnknown;
}

void UseHistory::add(std::span<const ContainerUse* const> containers, const UseFigures& total,
                     Time now, Duration span) {
  latest_ = now;
  add_point(total, now, span);
  std::erase_if(kinds_, [&](const Kind& kind) { return now - kind.latest > kLength; });
  for (const ContainerUse* const one : containers) {
    const std::string_view companion = companion_in(one->task);
    const auto is_it = [&](const Kind& kind) { return kind.companion == companion; };
    if (kinds_.size() <= kCompanionsMax && std::ranges::none_of(kinds_, is_it))
      kinds_.push_back({std::string(companion)});
  }
  for (Kind& kind : kinds_) add_peaks(containers, now, span, kind);
}

void UseHistory::add_point(const UseFigures& total, Time now, Duration span) {
  const std::int32_t step = steps_until(now, kStep);
  if (points_.empty() || points_.back().step != step) {
    push_bounded(points_, {}, kLength / kStep);
    cpus_ = throttled_ = memory_ = cpus_request_ = memory_request_ = {};
  }
  cpus_.add(total.cpus, span);
  throttled_.add(total.throttled, span);
  memory_.add(total.memory, span);
  cpus_request_.add(total.cpus_request, span);
  memory_request_.add(total.memory_request, span);
  points_.back() = {step,
                    cpus_.value(),
                    throttled_.value(),
                    memory_.value(),
                    cpus_request_.value(),
                    memory_request_.value()};
}

void UseHistory::add_peaks(std::span<const ContainerUse* const> containers, Time now, Duration span,
                           Kind& kind) {
  const auto requests = [](const UseFigures& of) {
    return std::pair(of.cpus_request, of.memory_request);
  };
  const ContainerUse* newest = nullptr;
  for (const ContainerUse* const one : containers) {
    if (companion_in(one->task) != kind.companion) continue;
    if (newest == nullptr || is_launched_later(one->task, newest->task)) newest = one;
  }
  if (newest == nullptr) return;
  // Start over if the requests have changed, because throttling and peaks under the old requests
  // say little about the new requests.
  if (requests(newest->figures) != requests(kind.newest)) kind = {kind.companion};
  kind.newest = newest->figures;
  kind.latest = now;
  UseFigures most;
  for (const ContainerUse* const one : containers) {
    const UseFigures& figures = one->figures;
    if (companion_in(one->task) != kind.companion || requests(figures) != requests(kind.newest))
      continue;
    most.cpus = std::max(most.cpus, figures.cpus);
    most.throttled = std::max(most.throttled, figures.throttled);
    most.memory = std::max(most.memory, figures.memory);
    kind.newest.memory_kills = std::max(kind.newest.memory_kills, figures.memory_kills);
  }
  const std::int32_t number = steps_until(now, hours(1));
  if (kind.hours.empty() || kind.hours.back().hour != number)
    push_bounded(kind.hours, {number}, kLength / hours(1));
  Hour& hour = kind.hours.back();
  hour.measured_ms += static_cast<std::int32_t>(span / milliseconds(1));
  if (most.memory) hour.memory = std::max(hour.memory, static_cast<float>(*most.memory));
  kind.cpus.add(most.cpus, span);
  kind.throttled.add(most.throttled, span);
  if (kind.cpus.weight < static_cast<double>(kStep / seconds(1))) return;
  hour.cpus = std::max(hour.cpus, std::exchange(kind.cpus, {}).value());
  hour.throttled = std::max(hour.throttled, std::exchange(kind.throttled, {}).value());
}

std::vector<UsePoint> UseHistory::points(Time now) const {
  std::vector<UsePoint> all;
  for (const Point& point : points_) {
    const Time at = Time{} + kStep * point.step;
    if (now - at >= kLength) continue;
    all.push_back({at,
                   {.cpus = known_use(point.cpus),
                    .throttled = known_use(point.throttled),
                    .memory = known_use(point.memory),
                    .cpus_request = known_use(point.cpus_request).value_or(0),
                    .memory_request = known_use(point.memory_request).value_or(0)}});
  }
  return all;
}

std::vector<UsePeaks> UseHistory::peaks(Time now) const {
  std::vector<UsePeaks> all;
  for (const Kind& kind : kinds_) {
    UsePeaks entry{.companion = kind.companion, .latest = kind.latest, .figures = kind.newest};
    UseFigures& most = entry.figures;
    most.cpus = most.throttled = most.memory = std::nullopt;
    for (const Hour& hour : kind.hours) {
      if (now - (Time{} + hours(hour.hour)) >= kLength) continue;
      entry.measured_for = entry.measured_for + milliseconds(hour.measured_ms);
      most.cpus = std::max(most.cpus, known_use(hour.cpus));
      most.throttled = std::max(most.throttled, known_use(hour.throttled));
      most.memory = std::max(most.memory, known_use(hour.memory));
    }
    if (entry.measured_for > Duration{}) all.push_back(std::move(entry));
  }
  return all;
}

}  // namespace meseta
