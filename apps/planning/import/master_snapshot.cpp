#include "planning/import/master_snapshot.hpp"

#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/workload/agent_classes.hpp"
#include "planning/import/master_pages.hpp"
#include "planning/import/master_preemption.hpp"
#include "planning/import/master_rules.hpp"
#include "services/instance.hpp"

namespace meseta::planning {

namespace {

class MasterSnapshot final : public MasterStateHandler {
 public:
  MasterSnapshot(MasterServices& services, ClusterSnapshot& into)
      : services_(services), into_(into) {}

  void add_flags(MasterFlags flags) override {
    add_preemption_flags(flags, into_);
    if (const std::string& list = flags["whitelist"]; !list.empty() && list != "*") {
      into_.add_loss("left out the master's whitelist", "", {Errs::Optimistic});
    }
  }

  void add_agent(MasterAgent agent) override {
    SnapshotAgent imported{.id = std::move(agent.id),
                           .name = std::move(agent.hostname),
                           .total = agent.resources.total,
                           .reserved = std::move(agent.resources.reserved),
                           .ports = agent.resources.ports,
                           .attributes = {agent.attributes.begin(), agent.attributes.end()},
                           .used = agent.used.total,
                           .volumes = std::move(agent.volumes)};
    note_left_out(agent.resources, {Errs::Pessimistic, 0, 1});
    if (!agent.resources.reserved_ports.empty())
      into_.add_loss("left out reserved ports", imported.name, {Errs::Pessimistic, 0, 1});
    if (agent.has_special_disk) {
      into_.add_loss("unused volumes and separate disks count as free disk", imported.name,
                     {Errs::Optimistic, 0, 1});
    }
    if (imported.total.gpus > 0) {
      auto model = imported.attributes.extract(std::string(AgentClasses::kModelAttribute));
      if (model) imported.gpu_model = model.mapped();
    }
    if (!agent.region.empty()) imported.domain.push_back(agent.region);
    if (!agent.zone.empty()) imported.domain.push_back(agent.zone);
    if (!agent.active) imported.closed_reason = "are not active";
    if (agent.deactivated) imported.closed_reason = "are deactivated";
    if (agent.drained) imported.closed_reason = "are drained";
    into_.agents.push_back(std::move(imported));
  }

  void add_recovered_agent(const std::string& hostname) override {
    into_.add_loss("left out agents that have not reregistered", hostname, {Errs::Either, 0, 1});
  }

  void add_framework(MasterFramework framework) override {
    const std::string id = framework.id;
    if (!framework.roles.empty()) framework.role = framework.roles.front();
    if (framework.role.empty()) framework.role = "*";
    const MasterFramework& kept = frameworks_[id] = std::move(framework);
    if (kept.roles.size() <= 1) framework_for(id, kept.role);
  }

  void add_executor(MasterExecutor executor) override {
    executors_[{executor.framework, executor.agent, executor.id}] = std::move(executor.resources);
  }

  void add_task(MasterTask task) override {
    if (task.state == MasterTask::State::Unreachable)
      return into_.add_loss("left out unreachable tasks", task.id, {Errs::Optimistic, 1});
    if (!task.live()) return into_.add_remark("left out tasks that have ended", task.id);
    MasterServices::Service* const service = services_.find(task.framework, task.id);
    MasterResources& resources = task.resources;
    SnapshotTask imported{.name = std::move(task.id),
                          .agent = std::move(task.agent),
                          .needs = std::move(resources.total),
                          .priority = task.priority,
                          .has_volume = resources.has_volume};
    note_left_out(resources, {Errs::Optimistic, 1});
    std::string& ports =
        resources.reserved_ports.empty() ? resources.ports : resources.reserved_ports;
    // Add an executor's resources to the first of its tasks.
    const ExecutorKey key = {task.framework, imported.agent, std::move(task.executor)};
    if (auto executor = executors_.extract(key)) {
      imported.needs += executor.mapped().total;
      if (executor.mapped().has_volume.value_or(false)) imported.has_volume = true;
      if (ports.empty()) ports = executor.mapped().ports;
      busy_executors_.insert(key);
    } else if (service == nullptr && busy_executors_.contains(key)) {
      into_.add_loss("tasks that share an executor move one by one, without their executor",
                     imported.name, {Errs::Optimistic, 1});
    }
    SnapshotFramework& part = framework_for(task.framework, resources.role);
    if (ports.size() > 2) services_.add_ports(ports, service, imported, into_);
    if (!imported.priority) imported.priority = frameworks_.at(task.framework).priority;
    if (service != nullptr) return add_to_instance(*service, std::move(imported), part);
    if (ports.size() > 2) add_fixed_ports(ports, part, imported, into_);
    part.tasks.push_back(std::move(imported));
  }

  void add_idle_executors() {
    for (const auto& [key, resources] : executors_) {
      if (resources.total == SnapshotAmounts{}) continue;
      into_.add_loss("executors without tasks move like tasks", key[2], {Errs::Pessimistic, 1});
      framework_for(key[0], resources.role)
          .tasks.push_back({.name = key[2], .agent = key[1], .needs = resources.total});
    }
  }

 private:
  // The ids of the framework, the agent and the executor.
  using ExecutorKey = std::array<std::string, 3>;

  // Adds a task of a service. An instance and its sidecars move together, so they are merged into
  // one task.
  void add_to_instance(MasterServices::Service& service, SnapshotTask task,
                       SnapshotFramework& part) {
    task.name = services::instance_of(Text(task.name)).str();
    const auto [known, fresh] =
        instances_.try_emplace({service.space, part.role, task.name}, part.tasks.size());
    if (!fresh) {
      part.tasks[known->second].needs += task.needs;
      return;
    }
    services_.add_instance(service, task, into_);
    part.tasks.push_back(std::move(task));
  }

  void note_left_out(const MasterResources& resources, LossExtent extent) {
    if (resources.left_out.empty()) return;
    into_.add_loss("left out resources that are revocable, sets or ranges", resources.left_out,
                   extent);
  }

  // Returns the snapshot's framework for this framework id and role, creating it if necessary. A
  // framework in a scenario has only one role, so a real framework with several roles becomes
  // several frameworks.
  SnapshotFramework& framework_for(const std::string& id, std::string role) {
    const auto [known, unlisted] = frameworks_.try_emplace(id);
    MasterFramework& framework = known->second;
    if (unlisted) framework = {.id = id, .name = id, .role = "*"};
    if (role.empty()) role = framework.role;
    const auto [found, fresh] = into_.frameworks.try_emplace(id + ' ' + role);
    SnapshotFramework& part = found->second;
    if (!fresh) return part;
    part.name =
        framework.roles.size() > 1 && role != "*" ? framework.name + "." + role : framework.name;
    part.role = role;
    part.rules = into_.add_rules({.name = part.name, .any_of = framework.offer_constraints[role]});
    return part;
  }

  MasterServices& services_;
  ClusterSnapshot& into_;
  // The index of each instance in its framework's tasks, keyed by namespace, role and name.
  std::map<std::array<std::string, 3>, std::size_t> instances_;
  std::map<std::string, MasterFramework> frameworks_;  // The real frameworks, keyed by id.
  // The executors for which no task has been seen so far.
  std::map<ExecutorKey, MasterResources> executors_;
  std::set<ExecutorKey> busy_executors_;
};

void add_master_roles(const MasterRoles& roles, ClusterSnapshot& into) {
  into.has_role_list = true;
  for (const auto& [role, weight] : roles.weights) into.weights[role] = weight;
  for (const auto& [role, quota] : roles.quotas) into.quotas[role] = quota;
  for (const std::string& name : roles.other_quotas) {
    into.add_loss("left out quotas of resources other than cpus, mem, disk and gpus", name,
                  {Errs::Optimistic});
  }
}

}  // namespace

bool add_master_page(Json page, MasterServices& services, ClusterSnapshot& into) {
  MasterSnapshot handler(services, into);
  const StateFound state = read_master_state(page, handler, into.error);
  handler.add_idle_executors();
  if (state == StateFound::WithTaskList) into.has_task_list = true;
  const auto roles = read_master_roles(page, into.error);
  if (roles) add_master_roles(*roles, into);
  return state != StateFound::No || roles;
}

}  // namespace meseta::planning
