#include "model/results/outages.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"

namespace meseta {

void Outages::add_service(std::uint32_t instances, Time start) {
  services_.push_back({.start = start,
                       .instances = std::vector<Instance>(instances, Instance{.since = start}),
                       .missing = instances,
                       .missing_since = start,
                       .began = Int128{start.ns} * instances});
}

void Outages::up(std::size_t service, std::uint32_t instance, Time now) {
  Service& of = services_[service];
  Instance& back = of.instances[instance];
  if (++back.tasks > 1) return;
  const Time until = std::max(now, back.since);  // It may run before the start of its service.
  of.ended += (until - back.since).ns;
  of.began -= back.since.ns;
  of.longest = std::max(of.longest, until - back.since);
  of.back = std::max(of.back, until);
  if (--of.missing == 0) of.recovery = std::max(of.recovery, of.back - of.missing_since);
}

void Outages::down(std::size_t service, std::uint32_t instance, Time now) {
  Service& of = services_[service];
  Instance& gone = of.instances[instance];
  CHECK(gone.tasks > 0);
  if (--gone.tasks > 0) return;
  gone.since = std::max(now, of.start);
  of.began += gone.since.ns;
  if (of.missing++ == 0) of.missing_since = gone.since;
}

Int128 Outages::missing(std::size_t service, Time now) const {
  const Service& of = services_[service];
  return of.ended + std::max<Int128>(Int128{now.ns} * of.missing - of.began, 0);
}

Outage Outages::of(std::size_t service, Time end) const {
  const Service& of = services_[service];
  if (end <= of.start) return {};  // There was nothing to measure.
  constexpr Int128 kMilli = 1'000'000;
  Outage outage{
      .instances = of.instances.size(),
      .seconds_milli = static_cast<std::int64_t>((missing(service, end) + kMilli / 2) / kMilli),
      .longest = of.longest,
      .recovery = of.recovery};
  if (of.missing == 0) return outage;
  outage.recovery = std::max(outage.recovery, end - of.missing_since);
  for (const Instance& one : of.instances) {
    if (one.tasks == 0) outage.longest = std::max(outage.longest, end - one.since);
  }
  return outage;
}

Outage operator+(const Outage& one, const Outage& other) {
  return {.instances = one.instances + other.instances,
          .seconds_milli = one.seconds_milli + other.seconds_milli,
          .longest = std::max(one.longest, other.longest),
          .recovery = std::max(one.recovery, other.recovery)};
}

}  // namespace meseta
