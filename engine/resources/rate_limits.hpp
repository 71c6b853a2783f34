// RateLimits is the configuration of how fast frameworks may call the master, by principal.
//
//     principal is listed, with an interval       a limit of its own, shared by its frameworks
//     principal is listed, without an interval    no limit
//     any other principal, or no principal        the aggregate default, which is one limit that
//     all
//                                                 these share; no limit if it has no interval
//
// This type corresponds to RateLimits in Mesos, but gives the interval between two calls instead of
// a rate. A capacity is the number of calls that can wait in the queue. It has no effect without an
// interval.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/base/time.hpp"

namespace meseta {

inline constexpr std::uint32_t kSoftLimitPercentDefault = 50;

struct RateLimit {
  // The principal's name, of 1 to kPrincipalBytesMax bytes. Each principal may be listed only once.
  Text principal;
  // The minimum time between two calls, from kRateIntervalMin to kRateIntervalMax. If absent, the
  // principal has no limit.
  std::optional<Duration> interval;
  // The maximum number of queued calls, at most kCapacityMax. If absent, kCapacityDefault applies.
  std::optional<std::uint32_t> capacity;

  friend bool operator==(const RateLimit&, const RateLimit&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("principal", self.principal);
    v("interval", self.interval);
    v("capacity", self.capacity);
  }
};

struct RateLimits {
  // The limits of individual principals, at most kRateLimitsMax entries.
  std::vector<RateLimit> limits;
  std::optional<Duration> aggregate_default_interval;
  // The maximum number of queued calls of all unlisted principals together, at most kCapacityMax.
  // If absent, kCapacityDefault applies.
  std::optional<std::uint32_t> aggregate_default_capacity;

  // A framework gets a warning when the queued calls reach this percentage of the capacity, rounded
  // up to whole calls. The value is at most 100, and 0 turns the warnings off.
  std::uint32_t soft_limit_percent = kSoftLimitPercentDefault;

  friend bool operator==(const RateLimits&, const RateLimits&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("limits", self.limits);
    v("aggregate_default_interval", self.aggregate_default_interval);
    v("aggregate_default_capacity", self.aggregate_default_capacity);
    v("soft_limit_percent", self.soft_limit_percent);
  }
};

}  // namespace meseta
