#include "backends/linux/daemon/pages/master_reader.hpp"

#include <set>

#include "api/team_view.hpp"
#include "backends/linux/accounts/account_policy.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/team_limits.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

api::RegistrationTimes times_of(const MasterHistory::Registration* registration) {
  if (registration == nullptr) return {};
  return {.first = registration->first, .latest = registration->latest};
}

Resources used_on(const Master& master, const AgentRecord& agent) {
  Resources used;
  prefetch_tasks(master, agent);
  master.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master.task_table()[slot];
    if (!is_terminal(task.state)) used.add(*task.info->resources);
  });
  for_each<&ExecutorRecord::of_agent>(master.executor_table(), agent.executors, [&](Slot slot) {
    used.add(master.executor_table()[slot].info->resources);
  });
  return used;
}

}  // namespace

void prefetch_tasks(const Master& master, const AgentRecord& agent) {
  const TaskTable& table = master.task_table();
  for (const Roster::Entry entry : agent.tasks.entries()) __builtin_prefetch(&table[entry.slot]);
  table.for_each(agent.tasks, [&](Slot slot) { table[slot].info.prefetch(); });
  table.for_each(agent.tasks, [&](Slot slot) { table[slot].info->resources.prefetch(); });
}

bool MasterReader::hides_details(const FrameworkRecord& owner) const {
  if (!team_ || !owner.info) return team_ != nullptr;  // A new framework has no info yet.
  return !accounts::owns_framework(*team_, owner.info->principal.view(),
                                   master::namespace_of(*owner.info).view());
}

Resources MasterReader::visible(const Resources& resources) const {
  return without_details(view_.visible(resources));
}

Resources MasterReader::without_details(const Resources& resources) const {
  if (!team_ || resources.simple()) return resources;
  Resources shown;
  resources.for_each([&](const Resource& one) {
    const bool is_own = !one.reserved() || team_->rights.has_role(one.role());
    shown.add(is_own ? one : api::resource_for_other_teams(one));
  });
  return shown;
}

StatusUpdate MasterReader::update(const FrameworkRecord& owner, const StatusUpdate& status) const {
  return hides_details(owner) ? api::update_for_other_teams(status) : status;
}

void MasterReader::show(const FrameworkRecord& owner, const api::TaskDescription& task,
                        const std::function<void(const api::TaskDescription&)>& write) const {
  if (!hides_details(owner)) return write(task);
  const TaskInfo info = api::task_for_other_teams(task.info);
  std::vector<api::StateChange> changes(task.changes.begin(), task.changes.end());
  for (api::StateChange& one : changes)
    one.partial_status = api::status_for_other_teams(one.partial_status);
  write({task.framework, info, task.state, task.role, task.user, changes, task.status_uuid,
         task.status_state});
}

Ref<FrameworkInfo> MasterReader::info_of(const FrameworkRecord& framework) const {
  if (!framework.info || !hides_details(framework)) return framework.info;
  return make_ref(api::framework_for_other_teams(*framework.info));
}

api::AgentDescription MasterReader::agent_without_use(AgentId id,
                                                      const Ref<AgentInfo>& info) const {
  api::AgentDescription to{
      .id = id,
      .info = info,
      .pid =
          info_.agent_pid(id, info->ip.str() + (info->port.empty() ? "" : ":") + info->port.str()),
      .times = times_of(master_history_.agent(id)),
      .configured = visible(info->resources)};
  if (const Registry::Agent* const known = master_.registry().agent(id)) {
    to.deactivated = known->deactivated;
    to.drained = known->drained;
    to.drain = known->drain;
  }
  if (const auto* const noted = master_history_.agent(id)) to.draining_since = noted->draining;
  to.total = to.configured;
  const Slot slot = master_.agents().find(id);
  if (slot == kNoSlot) return to;
  to.connected = master_.agents()[slot].session.valid();
  to.active = to.connected && !to.deactivated;
  return to;
}

api::AgentDescription MasterReader::agent(AgentId id, const Ref<AgentInfo>& info) const {
  api::AgentDescription to = agent_without_use(id, info);
  const Slot slot = master_.agents().find(id);
  if (slot == kNoSlot || !master_.agents()[slot].accounted) return to;
  const Resources used = used_on(master_, master_.agents()[slot]);
  Resources rest = master_.allocator()->total(id);
  to.total = visible(rest);
  to.allocated = visible(used);
  rest.subtract_saturating(master_.allocator()->free(id));
  rest.subtract_saturating(used);
  to.offered = visible(rest);
  return to;
}

api::FrameworkDescription MasterReader::framework(const FrameworkRecord& known,
                                                  bool connected) const {
  api::FrameworkDescription to{.id = known_as(known.id, known.info),
                               .info = info_of(known),
                               .connected = connected,
                               .times = times_of(master_history_.framework(known.id))};
  to.served = known.served();
  to.recovered =
      known.state == FrameworkState::Disconnected && master_history_.framework(known.id) == nullptr;
  const Slot slot = master_.frameworks().find(known.id);
  if (slot == kNoSlot || !master_.frameworks()[slot].info) return to;
  to.deactivated = master_.frameworks()[slot].deactivated;
  for (const Text& role : master_.frameworks()[slot].roles) {
    to.allocated.emplace_back(role, master_.allocator()->used(known.id, role));
  }
  to.offered = master_.allocator()->offered(known.id);
  return to;
}

api::FrameworkDescription MasterReader::framework(
    const MasterHistory::CompletedFramework& ended) const {
  return {.id = known_as(ended.framework.id, ended.framework.info),
          .info = info_of(ended.framework),
          .times = {ended.registration.first, ended.registration.latest, ended.at}};
}

api::TaskDescription MasterReader::task(const FrameworkRecord& owner, const TaskInfo& info,
                                        TaskState state) {
  return {.framework = known_as(owner.id, owner.info),
          .info = info,
          .state = state,
          .role = info.role.empty() ? owner.default_role() : info.role,
          .user = master::user_of(*owner.info, info)};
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
    QuotaConfig& to = all.emplace_back(QuotaConfig{.role = role,
                                                   .lend = quota.lend,
                                                   .priority = quota.priority,
                                                   .priority_max = quota.priority_max});
    quota.guarantee.for_each([&](const ResourceName& name, Quantity least) {
      to.guarantees.push_back({name, least});
    });
    quota.limits.for_each([&](const ResourceName& name, Quantity most) {
      to.limits.push_back({name, most});
    });
  });
  return all;
}

MasterReader::Roles MasterReader::configured_roles() const {
  Roles all;
  for (const auto& [role, milli] : weights())
    all[role] = {.weight_milli = milli, .always_listed = true};
  for (const QuotaConfig& quota : quotas()) all[quota.role].always_listed = true;
  for (const Text& role : info_.roles.names) all[role].always_listed = true;
  return all;
}

// The framework's resources count toward its roles even if the client may not see the framework.
void MasterReader::add_to_roles(const FrameworkRecord& framework, Roles& roles) const {
  if (!framework.info) return;
  for (const Text& role : framework.roles) {
    roles[role].allocated += master_.allocator()->used(framework.id, role);
    roles[role].offered += master_.allocator()->offered(framework.id, role);
  }
  if (!view_.sees(framework)) return;
  // A framework that has left a role is still listed in that role while it uses resources there.
  std::set<Text> listed_roles(framework.info->roles.begin(), framework.info->roles.end());
  for (const Text& role : framework.roles) {
    if (!master_.allocator()->used(framework.id, role).empty()) listed_roles.insert(role);
  }
  for (const Text& role : listed_roles) {
    roles[role].frameworks.push_back(known_as(framework.id, framework.info));
    roles[role].always_listed = true;
  }
}

void MasterReader::add_to_roles(const AgentRecord& agent, Roles& roles) const {
  if (!agent.accounted) return;
  master_.allocator()->total(agent.id).reserved().for_each([&](const Resource& resource) {
    roles[resource.reservations->back().role].reserved += Resources(resource).scalars();
  });
}

MasterReader::Roles MasterReader::roles() const {
  Roles all = configured_roles();
  for (const Slot slot : master_.frameworks().ordered())
    add_to_roles(master_.frameworks()[slot], all);
  std::erase_if(all, [&](const auto& one) {
    return !view_.sees_role(one.first) ||
           (!one.second.always_listed && one.second.allocated.empty());
  });
  add_ancestors(all);
  std::erase_if(all, [&](const auto& one) { return !view_.sees_role(one.first); });
  return all;
}

void MasterReader::add_ancestors(Roles& roles) {
  for (const auto& [name, role] : roles) {
    for (auto above = parent(name.view()); !above.empty(); above = parent(above))
      roles[Text(above)].always_listed = true;
  }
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
    for (const auto& [id, answer] : answers) {
      const Slot slot = master_.frameworks().find(id);
      if (slot == kNoSlot || !view_.sees(master_.frameworks()[slot])) continue;
      all[*place].answers.push_back(
          {known_as(id, master_.frameworks()[slot].info), answer.accepted, answer.at});
    }
  }
  return all;
}

}  // namespace meseta
