#include "engine/limiter/rate_limits.hpp"

#include <string>
#include <utility>

#include "engine/base/lookup.hpp"
#include "engine/base/try.hpp"
#include "engine/limiter/rate_limiter.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

// Checks one rate limit and returns the capacity of its queue. Returns 0 if `interval` is empty,
// because calls are then never queued.
Result<std::uint64_t> validate_limit(const std::string& prefix,
                                     const std::optional<Duration>& interval,
                                     const std::optional<std::uint32_t>& capacity) {
  if (interval && (*interval < kRateIntervalMin || *interval > kRateIntervalMax)) {
    return refuse(prefix + "qps: the interval between calls is " + std::to_string(interval->ns) +
                  " ns; expected 1 to " + std::to_string(kRateIntervalMax.ns));
  }
  if (capacity.value_or(0) > kCapacityMax) {
    return refuse(prefix + "capacity: " + std::to_string(*capacity) + " calls; at most " +
                  std::to_string(kCapacityMax));
  }
  return interval ? capacity.value_or(kCapacityDefault) : 0;
}

Result<void> validate_principal(const Text& principal) {
  if (principal.empty()) return refuse("empty; expected the principal of a framework");
  if (principal.size() > kPrincipalBytesMax) {
    return refuse(std::to_string(principal.size()) + " bytes are too long; at most " +
                  std::to_string(kPrincipalBytesMax));
  }
  return {};
}

}  // namespace

Result<void> validate(const RateLimits& limits) {
  if (limits.limits.size() > kRateLimitsMax) {
    return refuse("limits: " + std::to_string(limits.limits.size()) +
                  " entries are too many; at most " + std::to_string(kRateLimitsMax));
  }
  Lookup<Text, std::size_t> places;
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < limits.limits.size(); ++i) {
    const RateLimit& limit = limits.limits[i];
    const std::string field = "limits[" + std::to_string(i) + "].";
    if (auto valid = validate_principal(limit.principal); !valid) {
      return refuse(field + "principal: " + valid.error().message);
    }
    const auto [place, fresh] = places.insert(limit.principal, i);
    if (!fresh) {
      return refuse(field + "principal: " + quote_input(limit.principal.view()) +
                    " already has a limit, limits[" + std::to_string(*place) + "]");
    }
    const auto capacity = validate_limit(field, limit.interval, limit.capacity);
    TRY(capacity);
    sum += *capacity;
  }
  const auto capacity = validate_limit("aggregate_default_", limits.aggregate_default_interval,
                                       limits.aggregate_default_capacity);
  TRY(capacity);
  sum += *capacity;
  if (sum > kCapacitySumMax) {
    return refuse("limits: the sum of all capacities is " + std::to_string(sum) +
                  " calls; at most " + std::to_string(kCapacitySumMax));
  }
  if (limits.soft_limit_percent > 100) {
    return refuse("soft_limit_percent: " + std::to_string(limits.soft_limit_percent) +
                  "; at most 100");
  }
  return {};
}

}  // namespace meseta
