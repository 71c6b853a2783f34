#include "backends/linux/endpoints/operators/master_reader.hpp"

#include "backends/linux/pages/page.hpp"
#include "engine/master/authorization.hpp"

namespace meseta {

namespace {

api::RegistrationTimes times_of(const Chronicle::Registration* registration) {
  if (registration == nullptr) return {};
  return {.first = registration->first, .latest = registration->latest};
}

}  // namespace

api::AgentDescription MasterReader::agent(AgentId id, const Ref<AgentInfo>& info) const {
  api::AgentDescription to{
      .id = id,
      .info = info,
      .pid = sources_.info.agent_pid(id, info->ip.str() + ":" + info->port.str()),
      .times = times_of(sources_.chronicle.agent(id)),
      .configured = view_.visible(info->resources)};
  if (const Registry::Agent* const known = master_.registry().agent(id)) {
    to.deactivated = known->deactivated;
    to.drained = known->drained;
    to.drain = known->drain;
  }
  if (const auto* const noted = sources_.chronicle.agent(id)) to.draining_since = noted->draining;
  to.total = to.configured;
  const Slot slot = master_.agents().find(id);
  if (slot == kNoSlot || !master_.agents()[slot].accounted) return to;
  const AgentRecord& record = master_.agents()[slot];
  const AgentUsage usage = usage_of(master_, record);
  to.active = record.session.valid() && !to.deactivated;
  to.total = view_.visible(master_.allocator()->total(id));
  to.allocated = view_.visible(usage.used);
  to.offered = view_.visible(usage.offered);
  return to;
}

api::FrameworkDescription MasterReader::framework(const FrameworkRecord& known,
                                                  bool connected) const {
  api::FrameworkDescription to{.id = known_as(known.id, known.info),
                               .info = known.info,
                               .connected = connected,
                               .times = times_of(sources_.chronicle.framework(known.id))};
  const Slot slot = master_.frameworks().find(known.id);
  if (slot == kNoSlot || !master_.frameworks()[slot].info) return to;
  for (const Text& role : master_.frameworks()[slot].roles) {
    to.allocated.emplace_back(role, master_.allocator()->used(known.id, role));
  }
  to.offered = master_.allocator()->offered(known.id);
  return to;
}

api::TaskDescription MasterReader::task(const FrameworkRecord& owner, const TaskInfo& info,
                                        TaskState state) {
  return {.framework = known_as(owner.id, owner.info),
          .info = info,
          .state = state,
          .role = info.role.empty() ? owner.default_role() : info.role,
          .user = master::user_of(*owner.info, info)};
}

std::string MasterReader::answer(api::PolicyQuery query, api::ResponseForm form) const {
  switch (query) {
    case api::PolicyQuery::Roles:
      return api::roles_response(roles(), form);
    case api::PolicyQuery::Weights:
      return api::weights_response(weights(), form);
    case api::PolicyQuery::Quota:
      return api::quota_response(quotas(), form);
    case api::PolicyQuery::MaintenanceStatus:
      return api::maintenance_status_response(draining_machines(), view_.machines_down(), form);
    case api::PolicyQuery::MaintenanceSchedule:
      return api::schedule_response(view_.maintenance_schedule(), form);
    case api::PolicyQuery::Master:
      break;
  }
  return api::master_response({sources_.address, sources_.started, sources_.chronicle.elected()},
                              form);
}

std::map<Text, std::int64_t> MasterReader::weights() const {
  std::map<Text, std::int64_t> all = master_.registry().weights();
  for (const auto& [role, milli] : master_.options().allocator.weights) all.emplace(role, milli);
  std::erase_if(all, [&](const auto& one) { return !view_.sees_role(one.first); });
  return all;
}

std::vector<QuotaConfig> MasterReader::quotas() const {
  std::vector<QuotaConfig> all;
  master_.allocator()->quotas().for_each([&](const Text& role, const Quota& quota) {
    if (view_.quota(role) == nullptr) return;
    QuotaConfig& to = all.emplace_back(QuotaConfig{.role = role});
    quota.guarantee.for_each([&](const ResourceName& name, Quantity least) {
      to.guarantees.push_back({name, least});
    });
    quota.limits.for_each([&](const ResourceName& name, Quantity most) {
      to.limits.push_back({name, most});
    });
  });
  return all;
}

std::map<Text, api::RoleDescription> MasterReader::roles() const {
  std::map<Text, api::RoleDescription> all;
  for (const auto& [role, milli] : weights()) all[role].weight_milli = milli;
  for (const QuotaConfig& quota : quotas()) all.try_emplace(quota.role);
  for (const Slot slot : master_.frameworks().ordered()) {
    const FrameworkRecord& one = master_.frameworks()[slot];
    if (!one.info) continue;
    for (const Text& role : one.roles) {
      const Quantities used = master_.allocator()->used(one.id, role);
      if (!used.empty()) all[role].allocated += used;
    }
    if (!view_.sees(one)) continue;
    for (const Text& role : one.info->roles)
      all[role].frameworks.push_back(known_as(one.id, one.info));
  }
  std::erase_if(all, [&](const auto& one) { return !view_.sees_role(one.first); });
  return all;
}

std::vector<api::DrainingMachine> MasterReader::draining_machines() const {
  if (!master_.authorizer().permits(client_, Action::GetMaintenanceStatuses, {})) return {};
  const MaintenancePlan& plan = master_.registry().maintenance();
  std::vector<api::DrainingMachine> all;
  MachineIndex index;
  for (const Machine& machine : plan.scheduled()) {
    if (plan.down().contains(machine)) continue;
    index.add(machine, static_cast<std::uint32_t>(all.size()));
    all.push_back({.machine = machine});
  }
  for (const auto& [agent, answers] : master_.maintenance_table().answers) {
    const Registry::Agent* const known = master_.registry().agent(agent);
    const auto place = known == nullptr ? std::nullopt : index.find(*known->info);
    if (!place) continue;
    for (const auto& [id, said] : answers) {
      const Slot slot = master_.frameworks().find(id);
      if (slot == kNoSlot || !view_.sees(master_.frameworks()[slot])) continue;
      all[*place].answers.push_back(
          {known_as(id, master_.frameworks()[slot].info), said.accepted, said.at});
    }
  }
  return all;
}

}  // namespace meseta
