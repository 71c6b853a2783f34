#include "engine/registry/registry.hpp"

#include <algorithm>
#include <variant>

namespace meseta {

void Registry::apply(const Record& record) {
  std::visit([this](const auto& change) { on(change); }, record);
}

const Registry::Agent* Registry::agent(AgentId id) const {
  const auto found = agents_.find(id);
  return found == agents_.end() ? nullptr : &found->second;
}

Ref<FrameworkInfo> Registry::framework(FrameworkId id) const {
  const auto found = frameworks_.find(id);
  return found == frameworks_.end() ? Ref<FrameworkInfo>{} : found->second;
}

bool Registry::removed(FrameworkId id) const {
  return std::find(removed_.begin(), removed_.end(), id) != removed_.end();
}

void Registry::on(const AgentAdmitted& record) {
  // An agent that was marked gone stays gone, regardless of the order of the records.
  if (gone(record.agent)) return;
  Agent& agent = agents_[record.agent];
  agent.info = record.info;
  mark_reachable(record.agent, agent);
}

void Registry::mark_reachable(AgentId id, Agent& agent) {
  if (!agent.reachable) unreachable_.erase({agent.unreachable_since, id});
  agent.reachable = true;
  agent.unreachable_since = {};
  agent.shut_down = false;
}

void Registry::forget(AgentId id) {
  const auto found = agents_.find(id);
  if (found == agents_.end()) return;
  mark_reachable(id, found->second);
  agents_.erase(found);
}

void Registry::on(const AgentUnreachable& record) {
  const auto found = agents_.find(record.agent);
  if (found == agents_.end() || !found->second.reachable) return;
  found->second.reachable = false;
  found->second.unreachable_since = record.since;
  found->second.shut_down = record.shut_down;
  unreachable_.insert({record.since, record.agent});
}

void Registry::on(const AgentReachable& record) {
  const auto found = agents_.find(record.agent);
  if (found != agents_.end()) mark_reachable(record.agent, found->second);
}

void Registry::on(const AgentDeactivated& record) {
  const auto found = agents_.find(record.agent);
  if (found != agents_.end()) found->second.deactivated = true;
}

void Registry::on(const AgentReactivated& record) {
  const auto found = agents_.find(record.agent);
  if (found == agents_.end()) return;
  found->second.deactivated = false;
  found->second.drained = false;
  found->second.drain.reset();
  found->second.draining_since = {};
}

void Registry::on(const AgentDraining& record) {
  const auto found = agents_.find(record.agent);
  if (found == agents_.end()) return;
  found->second.deactivated = true;
  if (found->second.drained || found->second.draining_since == Time{}) {
    found->second.draining_since = record.since;
  }
  found->second.drained = false;
  found->second.drain = record.terms;
}

void Registry::on(const AgentDrained& record) {
  const auto found = agents_.find(record.agent);
  if (found != agents_.end()) found->second.drained = found->second.drain.has_value();
}

void Registry::on(const AgentGone& record) {
  forget(record.agent);
  gone_.insert(record.agent);
  if (gone_.size() > options_.gone_agents_max) gone_.erase(gone_.begin());
}

void Registry::on(const FrameworkAdmitted& record) {
  // A removed framework stays removed, regardless of the order of the records.
  if (removed(record.framework)) return;
  const auto [place, fresh] = frameworks_.try_emplace(record.framework, record.info);
  if (fresh) return;
  place->second = record.info;
  if (place->first.cluster == record.framework.cluster) return;
  // Replace the key, because the later record's id includes the cluster.
  auto renamed = frameworks_.extract(place);
  renamed.key() = record.framework;
  frameworks_.insert(std::move(renamed));
}

void Registry::on(const FrameworkRemoved& record) {
  if (frameworks_.erase(record.framework) == 0 || options_.removed_frameworks_max == 0) return;
  if (removed_.size() == options_.removed_frameworks_max) removed_.erase(removed_.begin());
  removed_.push_back(record.framework);
}

void Registry::on(const WeightsUpdated& record) {
  for (const RoleWeight& weight : record.weights) weights_[weight.role] = weight.weight_milli;
}

void Registry::on(const QuotasUpdated& record) {
  for (const QuotaConfig& config : record.configs) quotas_[config.role] = config;
}

}  // namespace meseta
