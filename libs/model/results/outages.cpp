#include "model/results/outages.hpp"

#include <algorithm>
#include <optional>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"

namespace meseta {

namespace {

std::int64_t rounded_millis(Int128 ns) {
  constexpr Int128 kMilli = 1'000'000;
  return static_cast<std::int64_t>((ns + kMilli / 2) / kMilli);
}

}  // namespace

Measure Outage::availability() const {
  if (wanted_ns <= 0 || wanted_unknown) return Measure::absent(Measure::Unit::Fraction);
  const Int128 ran = std::max<Int128>(wanted_ns - missing_ns, 0);
  return Measure::fraction({static_cast<std::int64_t>(ran * 1'000'000 / wanted_ns)});
}

void Outages::add_service(std::uint32_t instances, Time start) {
  services_.push_back({.start = start,
                       .instances = std::vector<Instance>(instances, Instance{.since = start}),
                       .missing = instances,
                       .missing_since = start,
                       .start_sum_ns = Int128{start.ns} * instances});
}

void Outages::up(std::size_t service, std::uint32_t instance, Time now) {
  Service& of = services_[service];
  Instance& back = of.instances[instance];
  if (++back.tasks > 1) return;
  // An instance may start to run before the start time of its service.
  const Time until = std::max(now, back.since);
  of.ended_total_ns += (until - back.since).ns;
  of.start_sum_ns -= back.since.ns;
  of.longest = std::max(of.longest, until - back.since);
  of.last_recovered = std::max(of.last_recovered, until);
  if (--of.missing == 0) of.recovery = std::max(of.recovery, of.last_recovered - of.missing_since);
}

void Outages::down(std::size_t service, std::uint32_t instance, Time now) {
  Service& of = services_[service];
  Instance& gone = of.instances[instance];
  CHECK(gone.tasks > 0);
  if (--gone.tasks > 0) return;
  gone.since = std::max(now, of.start);
  of.start_sum_ns += gone.since.ns;
  if (of.missing++ == 0) of.missing_since = gone.since;
}

Int128 Outages::missing(std::size_t service, Time now) const {
  const Service& of = services_[service];
  return of.ended_total_ns + std::max<Int128>(Int128{now.ns} * of.missing - of.start_sum_ns, 0);
}

Outage Outages::of(std::size_t service, Time end) const {
  const Service& of = services_[service];
  if (end <= of.start) return {};  // The service has not started, so there is nothing to measure.
  Outage outage{.instances = of.instances.size(),
                .seconds_milli = rounded_millis(missing(service, end)),
                .longest = of.longest,
                .recovery = of.recovery,
                .missing_ns = missing(service, end),
                .wanted_ns = Int128{(end - of.start).ns} * instances(service)};
  if (of.missing == 0) return outage;
  outage.recovery = std::max(outage.recovery, end - of.missing_since);
  for (const Instance& one : of.instances) {
    if (one.tasks == 0) outage.longest = std::max(outage.longest, end - one.since);
  }
  return outage;
}

Headcount::Figures Headcount::figures_until(Time end) const {
  std::vector<Step> steps = steps_;
  std::erase_if(steps, [&](const Step& step) { return step.at > end; });
  std::ranges::stable_sort(steps, {}, &Step::at);
  steps.push_back({.at = end});
  Figures course;
  Outage& outage = course.outage;
  std::int64_t wanted = 0;
  std::int64_t running = 0;
  std::optional<std::int64_t> fewest;
  Time last = steps.front().at;
  Time complete_at = last;
  for (const Step& step : steps) {
    const Int128 span = (step.at - last).ns;
    outage.wanted_ns += span * wanted;
    if (running < wanted) {
      outage.missing_ns += span * (wanted - running);
      outage.recovery = std::max(outage.recovery, step.at - complete_at);
    } else {
      complete_at = step.at;
    }
    last = step.at;
    running += step.running;
    if (step.wanted >= 0) wanted = step.wanted;
    if (fewest || running >= wanted) fewest = std::min(fewest.value_or(running), running);
    course.most = std::max(course.most, static_cast<std::uint64_t>(running));
    outage.instances = std::max<std::uint64_t>(outage.instances, wanted);
  }
  course.wanted = static_cast<std::uint64_t>(wanted);
  course.running = static_cast<std::uint64_t>(running);
  course.fewest = static_cast<std::uint64_t>(fewest.value_or(0));
  outage.seconds_milli = rounded_millis(outage.missing_ns);
  outage.longest = outage.recovery;
  return course;
}

Outage operator+(const Outage& one, const Outage& other) {
  return {.instances = one.instances + other.instances,
          .seconds_milli = one.seconds_milli + other.seconds_milli,
          .longest = std::max(one.longest, other.longest),
          .recovery = std::max(one.recovery, other.recovery),
          .missing_ns = one.missing_ns + other.missing_ns,
          .wanted_ns = one.wanted_ns + other.wanted_ns,
          .wanted_unknown = one.wanted_unknown || other.wanted_unknown};
}

}  // namespace meseta
