#include "backends/sim/sim_cast.hpp"

#include <utility>

#include "backends/sim/faults/misbehaving_framework.hpp"

namespace meseta {

std::shared_ptr<SchedulerPolicy> SimCast::wrap_policy(std::uint32_t framework,
                                                      std::shared_ptr<SchedulerPolicy> policy) {
  return ruled_by_faults(scenario_, topology_, framework, std::move(policy));
}

}  // namespace meseta
