#include "backends/linux/containers/isolators/process_limits.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <iterator>

#include "backends/linux/containers/common/named_limits.hpp"

namespace meseta {

Result<void> ProcessLimits::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  for (const api::Container::Limit& limit : container.spec.limits) {
    const auto* const known = std::find_if(std::begin(kNamedLimits), std::end(kNamedLimits),
                                           [&](auto& each) { return limit.name == each.name; });
    if (known == std::end(kNamedLimits)) return refuse("unknown limit RLMT_" + limit.name);
    if (limit.soft.has_value() != limit.hard.has_value()) {
      return refuse("RLMT_" + limit.name + ": expected both soft and hard, or neither");
    }
    const std::uint64_t soft = limit.soft.value_or(RLIM_INFINITY);
    const std::uint64_t hard = limit.hard.value_or(RLIM_INFINITY);
    if (soft > hard) return refuse("RLMT_" + limit.name + ": soft must not be larger than hard");
    plan.limits.push_back({known->resource, soft, hard});
  }
  return {};
}

}  // namespace meseta
