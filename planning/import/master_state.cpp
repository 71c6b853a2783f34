#include "planning/import/master_state.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/workload/agent_classes.hpp"
#include "planning/import/json_milli.hpp"
#include "planning/import/master_priorities.hpp"
#include "planning/import/master_rules.hpp"

namespace meseta::planning {

namespace {

// Pages have ids as texts, the operator API as objects.
std::string mesos_id(Json object, std::string_view key) {
  const auto id = json_at(object, key);
  return id ? text_in(object_in(*id, "value"), "") : "";
}

// `[1-2,5-5]`, of a value of the operator API.
std::string mesos_ranges(Json value) {
  std::vector<std::string> ranges;
  for (const Json range : list_in(value, "/ranges/range")) {
    ranges.push_back(value_text(object_in(range, "begin")) + "-" +
                     value_text(object_in(range, "end")));
  }
  return "[" + separated(ranges, ",") + "]";
}

std::string mesos_attribute(Json attribute) {
  if (const auto number = json_at(attribute, "/scalar/value")) return value_text(*number);
  if (json_at(attribute, "ranges")) return mesos_ranges(attribute);
  if (json_at(attribute, "set"))
    return "{" + separated(texts_in(attribute, "/set/item"), ",") + "}";
  return text_in(attribute, "/text/value");
}

// The resources of an agent, a task or an executor.
struct MesosResources {
  SeenAmounts total;
  std::map<std::string, SeenAmounts> reserved;
  std::string ports;  // Without a reservation, if the form tells.
  std::string role;   // To which they are allocated, if the form tells.
  std::string reserved_ports;
  std::optional<bool> has_volume;
  std::string lost;  // The name of one that a scenario cannot have.
};

class MasterStateReader {
 public:
  explicit MasterStateReader(ClusterSnapshot& into) : into_(into) {}

  void read_page(Json page) {
    read_preemption_flags(page, into_);
    if (const std::string list = text_in(page, "/flags/whitelist"); !list.empty() && list != "*") {
      into_.lose("left out the whitelist of the master", "", {Errs::Optimistic});
    }
    for (const Json agent : list_in(page, "slaves")) add_agent(agent, agent);
    for (const Json agent : list_in(page, "recovered_slaves")) lose_awaited(agent);
    for (const Json framework : list_in(page, "frameworks")) {
      const std::string id = add_framework(framework);
      if (has_list(framework, "tasks")) into_.has_task_list = true;
      for (const Json one : list_in(framework, "executors")) {
        add_executor(one, id, mesos_id(one, "slave_id"));
      }
      for (const Json task : list_in(framework, "tasks")) add_task(task, id);
      for (const Json task : list_in(framework, "unreachable_tasks")) lose_unreachable(task);
    }
    if (has_list(page, "frameworks") && frameworks_.empty()) into_.has_task_list = true;
    for (const Json task : list_in(page, "orphan_tasks")) {
      add_task(task, mesos_id(task, "framework_id"));
    }
    add_idle_executors();
  }

  void read_answer(Json state) {
    into_.has_task_list = true;
    for (const Json agent : list_in(state, "/get_agents/agents")) {
      add_agent(agent, object_in(agent, "agent_info"));
    }
    for (const Json agent : list_in(state, "/get_agents/recovered_agents")) lose_awaited(agent);
    for (const Json framework : list_in(state, "/get_frameworks/frameworks")) {
      add_framework(framework);
    }
    for (const Json one : list_in(state, "/get_executors/executors")) {
      const Json info = object_in(one, "executor_info");
      add_executor(info, mesos_id(info, "framework_id"), mesos_id(one, "agent_id"));
    }
    for (const Json task : list_in(state, "/get_tasks/tasks")) {
      add_task(task, mesos_id(task, "framework_id"));
    }
    for (const Json task : list_in(state, "/get_tasks/unreachable_tasks")) lose_unreachable(task);
    add_idle_executors();
  }

 private:
  struct Owner {
    std::string name;
    std::string role = "*";
    bool has_more_roles = false;
    std::optional<Priority> priority = {};
    std::optional<Json> source = {};
  };
  using ExecutorKey = std::array<std::string, 3>;  // The ids of framework, agent and executor.

  // False if a scenario cannot have it.
  bool add_scalar(const std::string& name, Json value, const std::string& owner, SeenAmounts& to) {
    if (to.find(name) == nullptr) {
      const double number = value.is_number() ? number_in(value, "") : -1;
      if (number == 0) return true;
      if (number < 0 || number * 1000 > kSeenMilliMax || name.ends_with("_revocable")) return false;
    }
    to[name] += json_milli(value, owner, name, into_);
    return true;
  }

  void note_lost(const MesosResources& resources, LossExtent extent) {
    if (resources.lost.empty()) return;
    into_.lose("left out resources that are revocable, sets or ranges", resources.lost, extent);
  }

  // Pages have an object with sums, the operator API has a list.
  MesosResources resources_in(Json object, std::string_view key, const std::string& owner) {
    MesosResources found;
    for (const auto& [name, value] : members_in(object, key)) {
      if (name == "ports") {
        found.ports = text_in(value, "");
      } else if (!add_scalar(name, value, owner, found.total)) {
        found.lost = name;
      }
    }
    for (const Json entry : list_in(object, key)) {
      const std::vector<Json> reservations = list_in(entry, "reservations");
      const std::string role = text_in(reservations.empty() ? entry : reservations.back(), "role");
      const bool reserved = !role.empty() && role != "*";
      std::string name = text_in(entry, "name");
      if (json_at(entry, "revocable")) name += "_revocable";
      found.role = text_in(entry, "/allocation_info/role");
      found.has_volume = found.has_volume.value_or(false) || json_at(entry, "/disk/persistence");
      if (name == "ports") {
        (reserved ? found.reserved_ports : found.ports) = mesos_ranges(entry);
        continue;
      }
      SeenAmounts amounts;
      if (!add_scalar(name, object_in(entry, "/scalar/value"), owner, amounts)) found.lost = name;
      found.total += amounts;
      if (reserved) found.reserved[role] += amounts;
    }
    return found;
  }

  void add_agent(Json agent, Json info) {
    SeenAgent made{.id = mesos_id(info, "id"), .name = text_in(info, "hostname")};
    if (made.id.empty() || !json_at(info, "resources")) {
      return into_.fail("agent " + quote_input(made.name) +
                        " lacks id or resources; expected both, as a master writes them");
    }
    MesosResources resources = has_list(agent, "total_resources")
                                   ? resources_in(agent, "total_resources", made.name)
                                   : resources_in(info, "resources", made.name);
    made.total = resources.total;
    made.reserved = std::move(resources.reserved);
    made.ports = json_at(agent, "unreserved_resources")
                     ? text_in(agent, "/unreserved_resources/ports")
                     : resources.ports;
    for (const auto& [role, amounts] : members_in(agent, "reserved_resources")) {
      const MesosResources part = resources_in(amounts, "", made.name);
      made.reserved[role] = part.total;
      if (!part.ports.empty()) resources.reserved_ports = part.ports;
    }
    note_lost(resources, {Errs::Pessimistic, 0, 1});
    if (!resources.reserved_ports.empty())
      into_.lose("left out reserved ports", made.name, {Errs::Pessimistic, 0, 1});
    add_use(agent, made);
    add_properties(info, made);
    if (const auto active = json_at(agent, "active"); active && !is_set(*active, "")) {
      made.closed = "are not active";
    }
    if (is_set(agent, "deactivated")) made.closed = "are deactivated";
    if (json_at(agent, "drain_info")) made.closed = "are drained";
    into_.agents.push_back(std::move(made));
  }

  void add_use(Json agent, SeenAgent& to) {
    const bool is_answer = has_list(agent, "allocated_resources");
    to.used =
        resources_in(agent, is_answer ? "allocated_resources" : "used_resources", to.name).total;
    std::set<std::string> busy;
    for (const Json entry :
         list_in(agent, is_answer ? "allocated_resources" : "used_resources_full")) {
      if (!json_at(entry, "/disk/persistence")) continue;
      busy.insert(text_in(entry, "/disk/persistence/id"));
      const std::vector<Json> reservations = list_in(entry, "reservations");
      const Json owner = json_at(entry, "allocation_info")
                             .value_or(reservations.empty() ? entry : reservations.back());
      to.volumes.emplace(text_in(owner, "role"),
                         json_milli(object_in(entry, "/scalar/value"), to.name, "disk", into_));
    }
    bool special = false;
    // /state has only sums, so any reserved disk can be a volume.
    for (const auto& [role, part] : to.reserved) {
      if (part.disk == 0 || has_list(agent, "total_resources") ||
          has_list(agent, "used_resources_full"))
        continue;
      to.volumes.emplace(role, 1);
      special = true;
    }
    const auto look_at = [&](const std::vector<Json>& entries) {
      for (const Json entry : entries) {
        special = special || (json_at(entry, "disk") &&
                              !busy.contains(text_in(entry, "/disk/persistence/id")));
      }
    };
    look_at(list_in(agent, "total_resources"));
    look_at(list_in(agent, "unreserved_resources_full"));
    for (const auto& [role, list] : members_in(agent, "reserved_resources_full"))
      look_at(list_in(list, ""));
    if (special)
      into_.lose("unused volumes and separate disks count as free disk", to.name,
                 {Errs::Optimistic, 0, 1});
  }

  static void add_properties(Json info, SeenAgent& to) {
    for (const auto& [name, value] : members_in(info, "attributes")) {
      to.attributes.emplace(name, value_text(value));
    }
    for (const Json attribute : list_in(info, "attributes")) {
      to.attributes.emplace(text_in(attribute, "name"), mesos_attribute(attribute));
    }
    if (to.total.gpus > 0) {
      auto model = to.attributes.extract(std::string(AgentClasses::kModelAttribute));
      if (model) to.gpu_model = model.mapped();
    }
    for (const char* const level : {"region", "zone"}) {
      const std::string name =
          text_in(info, std::string("/domain/fault_domain/") + level + "/name");
      if (!name.empty()) to.domain.push_back(name);
    }
  }

  void lose_awaited(Json agent) {
    into_.lose("left out agents that have not reregistered", text_in(agent, "hostname"),
               {Errs::Either, 0, 1});
  }
  void lose_unreachable(Json task) {
    into_.lose("left out unreachable tasks", task_name(task), {Errs::Optimistic, 1});
  }

  static std::string task_name(Json task) {
    const std::string id = mesos_id(task, "id");
    return id.empty() ? mesos_id(task, "task_id") : id;
  }

  std::string add_framework(Json framework) {
    const Json info = object_in(framework, "framework_info");
    std::string id = mesos_id(info, "id");
    const std::vector<std::string> roles = texts_in(info, "roles");
    Owner owner{
        .name = text_in(info, "name"), .has_more_roles = roles.size() > 1, .source = framework};
    const std::string role = roles.empty() ? text_in(info, "role") : roles.front();
    if (!role.empty()) owner.role = role;
    owner.priority = seen_priority(info, "priority", owner.name, into_);
    frameworks_[id] = owner;
    if (!owner.has_more_roles) part_of(id, owner.role);
    return id;
  }

  // A framework of a scenario has one role, so there is one for each role of a real framework.
  SeenFramework& part_of(const std::string& framework, std::string role) {
    const Owner& owner = frameworks_.try_emplace(framework, Owner{.name = framework}).first->second;
    if (role.empty()) role = owner.role;
    const auto [part, fresh] = into_.frameworks.try_emplace(framework + ' ' + role);
    if (fresh) {
      part->second.name =
          owner.has_more_roles && role != "*" ? owner.name + "." + role : owner.name;
      part->second.role = role;
      if (owner.source) {
        part->second.rules = into_.add_rules(
            {.name = part->second.name, .any_of = seen_offer_constraints(*owner.source, role)});
      }
    }
    return part->second;
  }

  void add_executor(Json info, const std::string& framework, const std::string& agent) {
    const std::string id = mesos_id(info, "executor_id");
    MesosResources resources = resources_in(info, "resources", id);
    if (resources.role.empty()) resources.role = text_in(info, "role");
    executors_[{framework, agent, id}] = std::move(resources);
  }

  void add_task(Json task, const std::string& framework) {
    const std::string state = text_in(task, "state");
    if (state == "TASK_UNREACHABLE") return lose_unreachable(task);
    if (state != "TASK_STAGING" && state != "TASK_STARTING" && state != "TASK_RUNNING" &&
        state != "TASK_KILLING") {
      return into_.remark("left out tasks that have ended", task_name(task));
    }
    SeenTask made{.name = task_name(task), .agent = mesos_id(task, "slave_id")};
    if (made.agent.empty()) made.agent = mesos_id(task, "agent_id");
    const MesosResources resources = resources_in(task, "resources", made.name);
    made.needs = resources.total;
    made.has_volume = resources.has_volume;
    note_lost(resources, {Errs::Optimistic, 1});
    std::string ports =
        resources.reserved_ports.empty() ? resources.ports : resources.reserved_ports;
    // The first task of an executor stands for it.
    const ExecutorKey key = {framework, made.agent, mesos_id(task, "executor_id")};
    if (auto executor = executors_.extract(key)) {
      made.needs += executor.mapped().total;
      if (executor.mapped().has_volume.value_or(false)) made.has_volume = true;
      if (ports.empty()) ports = executor.mapped().ports;
      busy_executors_.insert(key);
    } else if (busy_executors_.contains(key)) {
      into_.lose("tasks that share an executor move one by one, and without it", made.name,
                 {Errs::Optimistic, 1});
    }
    const std::string role = resources.role.empty() ? text_in(task, "role") : resources.role;
    SeenFramework& part = part_of(framework, role);
    if (ports.size() > 2) add_fixed_ports(ports, part, made, into_);
    made.priority = seen_priority(task, "priority", made.name, into_);
    if (!made.priority) made.priority = frameworks_.at(framework).priority;
    part.tasks.push_back(std::move(made));
  }

  void add_idle_executors() {
    for (const auto& [key, resources] : executors_) {
      if (resources.total == SeenAmounts{}) continue;
      into_.lose("executors without tasks move like tasks", key[2], {Errs::Pessimistic, 1});
      part_of(key[0], resources.role)
          .tasks.push_back({.name = key[2], .agent = key[1], .needs = resources.total});
    }
  }

  ClusterSnapshot& into_;
  std::map<std::string, Owner> frameworks_;          // By id.
  std::map<ExecutorKey, MesosResources> executors_;  // Those without a task so far.
  std::set<ExecutorKey> busy_executors_;
};

}  // namespace

bool read_master_state(Json page, ClusterSnapshot& into) {
  if (const auto state = json_at(page, "get_state")) {
    MasterStateReader(into).read_answer(*state);
    return true;
  }
  // The state of an agent has frameworks, too, and its own resources.
  if (!has_list(page, "slaves") && (!has_list(page, "frameworks") || json_at(page, "resources"))) {
    return false;
  }
  MasterStateReader(into).read_page(page);
  return true;
}

}  // namespace meseta::planning
