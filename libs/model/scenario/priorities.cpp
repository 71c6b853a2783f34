#include "model/scenario/priorities.hpp"

#include "engine/allocator/quotas.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

RolePriorities priorities_of_role(const PolicySpec& policy, const std::string& role) {
  Quotas quotas;
  for (const QuotaConfig& quota : policy.quotas) {
    if (!quota.priority && !quota.priority_max) continue;
    if (quota.role.view() != role && !is_ancestor(quota.role.view(), role)) continue;
    quotas.set(quota.role, {.priority = quota.priority, .priority_max = quota.priority_max});
  }
  return quotas.priorities(Text(role));
}

// A framework that backfills cannot use demands, because backfilling needs offers of all free
// resources.
bool can_preempt(const FrameworkSpec& framework) {
  return framework.on_demand &&
         (!framework.trace || framework.trace->start != TraceLoad::Start::Easy);
}

}  // namespace meseta
