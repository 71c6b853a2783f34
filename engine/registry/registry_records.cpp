// This file converts a registry back into records, which stores use for compaction.
#include <utility>

#include "engine/registry/registry.hpp"

namespace meseta {

std::vector<Record> Registry::records() const {
  std::vector<Record> all;
  all.reserve(gone_.size() + agents_.size() + frameworks_.size());
  for (const AgentId id : gone_) all.emplace_back(AgentGone{id});
  for (const auto& [id, agent] : agents_) {
    all.emplace_back(AgentAdmitted{id, agent.info});
    if (!agent.reachable) {
      all.emplace_back(AgentUnreachable{id, agent.unreachable_since, agent.shut_down});
    }
    if (agent.drain) {
      all.emplace_back(AgentDraining{id, *agent.drain, agent.draining_since});
    } else if (agent.deactivated) {
      all.emplace_back(AgentDeactivated{id});
    }
    if (agent.drained) all.emplace_back(AgentDrained{id});
  }
  // Admit each removed framework first, because a FrameworkRemoved record for an unknown framework
  // is ignored.
  for (const FrameworkId id : removed_) {
    all.emplace_back(FrameworkAdmitted{id, make_ref(FrameworkInfo{})});
    all.emplace_back(FrameworkRemoved{id});
  }
  for (const auto& [id, info] : frameworks_) all.emplace_back(FrameworkAdmitted{id, info});
  for (const auto& [role, weight] : weights_) all.emplace_back(WeightsUpdated{{{role, weight}}});
  for (const auto& [role, quota] : quotas_) all.emplace_back(QuotasUpdated{{quota}});
  if (rate_limits_) all.emplace_back(RateLimitsUpdated{*rate_limits_});
  if (const auto& windows = maintenance_.schedule(); !windows.empty()) {
    all.emplace_back(MaintenanceScheduled{windows});
  }
  if (const auto& down = maintenance_.down(); !down.empty()) {
    all.emplace_back(MachinesDown{{down.begin(), down.end()}});
  }
  return all;
}

std::vector<Record> compacted_registry(const std::vector<Record>& records,
                                       Registry::Options options) {
  Registry registry(options);
  for (const Record& record : records) registry.apply(record);
  return registry.records();
}

}  // namespace meseta
