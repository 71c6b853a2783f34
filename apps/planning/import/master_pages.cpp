#include "planning/import/master_pages.hpp"

#include <cmath>

#include "engine/base/try.hpp"
#include "engine/resources/json_form.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::planning {

namespace {

// Reads numbers, checks their bounds, and stores the first error. The parameter `owner` names the
// object in the error message.
class PageNumbers {
 public:
  explicit PageNumbers(std::optional<Refusal>& error) : error_(error) {}

  void fail(std::string message) {
    if (!error_) error_ = Refusal{std::move(message)};
  }

  std::int64_t milli(Json value, const std::string& owner, const std::string& field) {
    const double scaled = number_in(value, "") * 1000;
    if (value.is_number() && scaled >= 0 && scaled <= static_cast<double>(kSnapshotMilliMax)) {
      return std::llround(scaled);
    }
    fail(quote_input(owner) + ": " + field + " is " + quote_input(simdjson::minify(value)) +
         "; expected a number from 0 to 1000000000");
    return 0;
  }

  std::optional<Priority> priority(Json object, const char* key, const std::string& owner) {
    const auto value = json_at(object, key);
    if (!value) return std::nullopt;
    const auto number = integer_in(*value, "");
    if (number && kPriorityMin <= *number && *number <= kPriorityMax)
      return static_cast<Priority>(*number);
    fail(quote_input(owner) + ": " + key + " is " + quote_input(value_text(*value)) +
         "; expected an integer from " + std::to_string(kPriorityMin) + " to " +
         std::to_string(kPriorityMax));
    return std::nullopt;
  }

 private:
  std::optional<Refusal>& error_;
};

// Returns the id under `key`. A page gives an id as a string, and an API answer gives it as an
// object with `value`.
std::string mesos_id(Json object, std::string_view key) {
  const auto id = json_at(object, key);
  return id ? text_in(*id, id->is_object() ? "value" : "") : "";
}

// Formats a ranges value from an API answer as text, such as `[1-2,5-5]`.
std::string mesos_ranges(Json value) {
  std::vector<std::string> ranges;
  for (const Json range : list_in(value, "/ranges/range")) {
    ranges.push_back(value_text(object_in(range, "begin")) + "-" +
                     value_text(object_in(range, "end")));
  }
  return "[" + join_texts(ranges, ",") + "]";
}

std::string mesos_attribute(Json attribute) {
  if (const auto number = json_at(attribute, "/scalar/value")) return value_text(*number);
  if (json_at(attribute, "ranges")) return mesos_ranges(attribute);
  if (json_at(attribute, "set"))
    return "{" + join_texts(texts_in(attribute, "/set/item"), ",") + "}";
  return text_in(attribute, "/text/value");
}

// Returns the JSON object whose `role` field names the role for which the resource is reserved.
Json last_reservation(Json resource) {
  const std::vector<Json> reservations = list_in(resource, "reservations");
  return reservations.empty() ? resource : reservations.back();
}

MasterTask::State mesos_task_state(const std::string& name) {
  using enum MasterTask::State;
  if (name == "TASK_RUNNING" || name == "TASK_STAGING" || name == "TASK_STARTING") return Running;
  if (name == "TASK_KILLING") return Killing;
  return name == "TASK_UNREACHABLE" ? Unreachable : Ended;
}

// Returns the field `name`, or else the field `other`. Protobuf's JSON form allows both snake_case
// and camelCase for each field.
Json either_field(Json object, std::string_view name, std::string_view other) {
  return object_in(object, json_at(object, name) ? name : other);
}

placement::Condition offer_condition(Json constraint) {
  const Json selector = object_in(constraint, "selector");
  placement::Condition condition{
      .property = text_in(either_field(selector, "attribute_name", "attributeName"), "")};
  if (condition.property.empty()) {
    condition.property = content_key(
        text_in(either_field(selector, "pseudoattribute_type", "pseudoattributeType"), ""));
  }
  for (const auto& [name, predicate] : members_in(constraint, "predicate")) {
    const std::string test = content_key(name);
    condition.negated = test.find("not") != std::string::npos;
    if (test.ends_with("equals")) condition.kind = placement::Condition::Kind::Equals;
    if (test.ends_with("matches")) condition.kind = placement::Condition::Kind::Matches;
    condition.text = text_in(predicate, "value") + text_in(predicate, "regex");
  }
  return condition;
}

void read_offer_constraints(Json constraints, MasterFramework& to) {
  for (const auto& [role, of_role] :
       members_in(either_field(constraints, "role_constraints", "roleConstraints"), "")) {
    for (const Json group : list_in(of_role, "groups")) {
      placement::Selector& selector = to.offer_constraints[role].emplace_back();
      for (const Json one :
           list_in(either_field(group, "attribute_constraints", "attributeConstraints"), "")) {
        selector.push_back(offer_condition(one));
      }
    }
  }
}

class MasterStateReader {
 public:
  MasterStateReader(MasterStateHandler& handler, std::optional<Refusal>& error)
      : handler_(handler), numbers_(error) {}

  StateFound read_page(Json page) {
    MasterFlags flags;
    for (const auto& [name, value] : members_in(page, "flags")) {
      if (!value.is_null()) flags.emplace(name, text_in(value, ""));
    }
    handler_.add_flags(std::move(flags));
    for (const Json agent : list_in(page, "slaves")) read_agent(agent, agent);
    read_recovered(list_in(page, "recovered_slaves"));
    const std::vector<Json> frameworks = list_in(page, "frameworks");
    bool lists_tasks = frameworks.empty() && has_list(page, "frameworks");
    for (const Json framework : frameworks) {
      const std::string id = read_framework(framework);
      lists_tasks = lists_tasks || has_list(framework, "tasks");
      for (const Json one : list_in(framework, "executors"))
        read_executor(one, id, mesos_id(one, "slave_id"));
      for (const Json task : list_in(framework, "tasks")) read_task(task, id);
      read_unreachable(list_in(framework, "unreachable_tasks"));
    }
    for (const Json task : list_in(page, "orphan_tasks"))
      read_task(task, mesos_id(task, "framework_id"));
    if (is_state_part(page)) return read_allocations(page);
    return lists_tasks ? StateFound::WithTaskList : StateFound::WithoutTaskList;
  }

  StateFound read_answer(Json state) {
    for (const Json agent : list_in(state, "/get_agents/agents"))
      read_agent(agent, object_in(agent, "agent_info"));
    read_recovered(list_in(state, "/get_agents/recovered_agents"));
    for (const Json framework : list_in(state, "/get_frameworks/frameworks"))
      read_framework(framework);
    for (const Json one : list_in(state, "/get_executors/executors")) {
      const Json info = object_in(one, "executor_info");
      read_executor(info, mesos_id(info, "framework_id"), mesos_id(one, "agent_id"));
    }
    for (const Json task : list_in(state, "/get_tasks/tasks"))
      read_task(task, mesos_id(task, "framework_id"));
    read_unreachable(list_in(state, "/get_tasks/unreachable_tasks"));
    return StateFound::WithTaskList;
  }

 private:
  StateFound read_allocations(Json part) {
    for (const Json agent : list_in(part, "slaves")) {
      const std::string id = text_in(agent, "id");
      for (const Json one : list_in(agent, "executors"))
        read_executor(one, text_in(one, "framework_id"), id);
      for (const Json task : list_in(agent, "tasks"))
        read_task(task, text_in(task, "framework_id"), id, number_in(task, "start_time"));
    }
    read_unreachable(list_in(part, "unreachable_tasks"));
    return StateFound::WithTaskList;
  }

  // Adds a scalar resource to `to`. Returns false if the resource cannot be represented and is left
  // out.
  bool add_scalar(const std::string& name, Json value, const std::string& owner,
                  SnapshotAmounts& to) {
    if (to.find(name) == nullptr) {
      const double number = value.is_number() ? number_in(value, "") : -1;
      if (number == 0) return true;
      if (number < 0 || number * 1000 > kSnapshotMilliMax || name.ends_with("_revocable"))
        return false;
    }
    to[name] += numbers_.milli(value, owner, name);
    return true;
  }

  void add_listed(Json entry, const std::string& owner, MasterResources& to) {
    const std::string role = text_in(last_reservation(entry), "role");
    const bool reserved = !role.empty() && role != "*";
    std::string name = text_in(entry, "name");
    if (json_at(entry, "revocable")) name += "_revocable";
    to.role = text_in(entry, "/allocation_info/role");
    to.has_volume = to.has_volume.value_or(false) || json_at(entry, "/disk/persistence");
    if (name == "ports") {
      (reserved ? to.reserved_ports : to.ports) = mesos_ranges(entry);
      return;
    }
    SnapshotAmounts amounts;
    if (!add_scalar(name, object_in(entry, "/scalar/value"), owner, amounts)) to.left_out = name;
    to.total += amounts;
    if (reserved) to.reserved[role] += amounts;
  }

  // Reads the resources under `key`. A page has an object with sums there, and an API answer has a
  // list.
  void read_resources(Json object, std::string_view key, const std::string& owner,
                      MasterResources& to) {
    const auto all = json_at(object, key);
    if (!all) return;
    for (const auto& [name, value] : members_in(*all, "")) {
      if (name == "ports") {
        to.ports = text_in(value, "");
      } else if (!add_scalar(name, value, owner, to.total)) {
        to.left_out = name;
      }
    }
    for (const Json entry : list_in(*all, "")) {
      add_listed(entry, owner, to);
      to.list = all;
    }
  }

  void read_agent(Json agent, Json info) {
    MasterAgent parsed{.id = mesos_id(info, "id"),
                       .hostname = text_in(info, "hostname"),
                       .region = text_in(info, "/domain/fault_domain/region/name"),
                       .zone = text_in(info, "/domain/fault_domain/zone/name"),
                       .active = !json_at(agent, "active") || is_set(agent, "active"),
                       .deactivated = is_set(agent, "deactivated"),
                       .drained = json_at(agent, "drain_info").has_value()};
    if (parsed.id.empty() || !json_at(info, "resources")) {
      numbers_.fail("agent " + quote_input(parsed.hostname) +
                    " lacks id or resources; expected both, as a master writes them");
    }
    // Only Meseta has the field `connected`. For Mesos, infer it from the agent's other flags.
    parsed.connected = json_at(agent, "connected") ? is_set(agent, "connected")
                                                   : is_set(agent, "active") || parsed.deactivated;
    const std::string pid = text_in(agent, "pid");  // A pid looks like `slave(1)@10.0.0.1:5051`.
    const std::size_t ip = pid.find('@') + 1;
    parsed.ip = pid.substr(ip, pid.rfind(':') - ip);
    for (const auto& [name, value] : members_in(info, "attributes"))
      parsed.attributes.emplace_back(name, value_text(value));
    for (const Json attribute : list_in(info, "attributes"))
      parsed.attributes.emplace_back(text_in(attribute, "name"), mesos_attribute(attribute));
    read_total(agent, info, parsed);
    read_use(agent, parsed);
    handler_.add_agent(std::move(parsed));
  }

  void read_total(Json agent, Json info, MasterAgent& to) {
    MasterResources& all = to.resources;
    if (has_list(agent, "total_resources")) {
      read_resources(agent, "total_resources", to.hostname, all);
    } else {
      read_resources(info, "resources", to.hostname, all);
      // This list is not exact, because it lacks the reservations made after the agent started.
      all.list.reset();
    }
    if (json_at(agent, "unreserved_resources"))
      all.ports = text_in(agent, "/unreserved_resources/ports");
    for (const auto& [role, amounts] : members_in(agent, "reserved_resources")) {
      MasterResources part;
      read_resources(amounts, "", to.hostname, part);
      all.reserved[role] = part.total;
      if (!part.ports.empty()) all.reserved_ports = part.ports;
    }
  }

  void read_use(Json agent, MasterAgent& to) {
    const bool is_answer = has_list(agent, "allocated_resources");
    read_resources(agent, is_answer ? "allocated_resources" : "used_resources", to.hostname,
                   to.used);
    std::set<std::string> busy;
    for (const Json entry :
         list_in(agent, is_answer ? "allocated_resources" : "used_resources_full")) {
      if (!json_at(entry, "/disk/persistence")) continue;
      busy.insert(text_in(entry, "/disk/persistence/id"));
      const Json owner = json_at(entry, "allocation_info").value_or(last_reservation(entry));
      to.volumes.emplace(text_in(owner, "role"),
                         numbers_.milli(object_in(entry, "/scalar/value"), to.hostname, "disk"));
    }
    // /state gives only sums, so assume that any reserved disk may be a persistent volume.
    for (const auto& [role, part] : to.resources.reserved) {
      if (part.disk == 0 || has_list(agent, "total_resources") ||
          has_list(agent, "used_resources_full"))
        continue;
      to.volumes.emplace(role, 1);
      to.has_special_disk = true;
    }
    const auto look_at = [&](const std::vector<Json>& entries) {
      for (const Json entry : entries) {
        if (json_at(entry, "disk") && !busy.contains(text_in(entry, "/disk/persistence/id")))
          to.has_special_disk = true;
      }
    };
    look_at(list_in(agent, "total_resources"));
    look_at(list_in(agent, "unreserved_resources_full"));
    for (const auto& [role, list] : members_in(agent, "reserved_resources_full"))
      look_at(list_in(list, ""));
  }

  void read_recovered(const std::vector<Json>& agents) {
    for (const Json agent : agents) handler_.add_recovered_agent(text_in(agent, "hostname"));
  }

  // Passes the framework to the handler, and returns the framework's id.
  std::string read_framework(Json framework) {
    const Json info = object_in(framework, "framework_info");
    std::string id = mesos_id(info, "id");
    MasterFramework parsed{.id = id,
                           .name = text_in(info, "name"),
                           .principal = text_in(info, "principal"),
                           .roles = texts_in(info, "roles"),
                           .role = text_in(info, "role")};
    parsed.priority = numbers_.priority(info, "priority", parsed.name);
    if (const auto all = json_at(framework, "offer_constraints"))
      read_offer_constraints(*all, parsed);
    handler_.add_framework(std::move(parsed));
    return id;
  }

  void read_allocation(Json user, const std::string& id, MasterResources& to) {
    read_resources(user, "resources", id, to);
    if (to.role.empty()) to.role = text_in(user, "role");
  }

  void read_executor(Json info, const std::string& framework, const std::string& agent) {
    MasterExecutor executor{.id = mesos_id(info, "executor_id"),
                            .framework = framework,
                            .agent = agent,
                            .custom = text_in(info, "type") != "DEFAULT"};
    read_allocation(info, executor.id, executor.resources);
    handler_.add_executor(std::move(executor));
  }

  static std::string task_id(Json task) {
    std::string id = mesos_id(task, "id");
    if (id.empty()) id = mesos_id(task, "task_id");
    return id;
  }

  void read_task(Json task, const std::string& framework) {
    std::string agent = mesos_id(task, "slave_id");
    if (agent.empty()) agent = mesos_id(task, "agent_id");
    read_task(task, framework, std::move(agent), number_in(task, "/statuses/0/timestamp"));
  }

  void read_task(Json task, const std::string& framework, std::string agent, double since) {
    MasterTask parsed{.id = task_id(task),
                      .framework = framework,
                      .agent = std::move(agent),
                      .executor = mesos_id(task, "executor_id"),
                      .state = mesos_task_state(text_in(task, "state")),
                      .since_seconds = since};
    if (parsed.live()) {
      read_allocation(task, parsed.id, parsed.resources);
      parsed.priority = numbers_.priority(task, "priority", parsed.id);
    } else {
      // The task holds no resources, so an invalid priority need not fail the whole import.
      std::optional<Refusal> ignored;
      parsed.priority = PageNumbers(ignored).priority(task, "priority", parsed.id);
    }
    parsed.asked_other_priority = parsed.priority && json_at(task, "priority_asked");
    handler_.add_task(std::move(parsed));
  }

  void read_unreachable(const std::vector<Json>& tasks) {
    for (const Json task : tasks)
      handler_.add_task({.id = task_id(task), .state = MasterTask::State::Unreachable});
  }

  MasterStateHandler& handler_;
  PageNumbers numbers_;
};

class MasterRolesReader {
 public:
  MasterRolesReader(MasterRoles& into, std::optional<Refusal>& error)
      : into_(into), numbers_(error) {}

  void read_weight(Json entry, std::string_view role_key) {
    const std::string role = text_in(entry, role_key);
    const auto weight = json_at(entry, "weight");
    if (weight && !role.empty()) into_.weights[role] = numbers_.milli(*weight, role, "weight");
  }

  // Reads one entry of the page /roles.
  void read_role(Json entry) {
    read_weight(entry, "name");
    const std::string role = text_in(entry, "name");
    for (const auto& [name, amount] : members_in(entry, "allocated"))
      into_.allocated[role][name] = std::llround(number_in(amount, "") * 1000);
    const auto quota = json_at(entry, "quota");
    into_.hides_quotas = into_.hides_quotas || !quota;
    if (!quota) return;
    // Mesos versions without separate quota limits write no `consumed`, and write a limit of 0 for
    // a resource that is not limited.
    const bool has_limits = json_at(*quota, "consumed").has_value();
    SnapshotQuota& role_quota = into_.quotas[role];
    role_quota.guarantees = amounts_in(*quota, "guarantee", role, false);
    role_quota.limits = json_at(*quota, "limit") ? amounts_in(*quota, "limit", role, has_limits)
                                                 : role_quota.guarantees;
    read_priorities(*quota, role);
    for (const Json framework : list_in(*quota, "lending_paused_by"))
      into_.lending_paused_by.insert(text_in(framework, "id"));
  }

  // Reads one quota config from the answer to GET_QUOTA.
  void read_config(Json config) {
    const std::string role = text_in(config, "role");
    into_.quotas[role] = {amounts_in(config, "guarantees", role, false),
                          amounts_in(config, "limits", role, true)};
    read_priorities(config, role);
  }

 private:
  // Reads the quota amounts under `key`. A page gives each amount as a number, and an API answer
  // gives it as an object with `value`.
  std::map<std::string, std::int64_t> amounts_in(Json quota, std::string_view key,
                                                 const std::string& role, bool keeps_zero) {
    std::map<std::string, std::int64_t> amounts;
    for (const auto& [name, value] : members_in(quota, key)) {
      const std::int64_t milli = numbers_.milli(object_in(value, "value"), role, name);
      if (milli == 0 && !keeps_zero) continue;
      if (SnapshotAmounts().find(name) == nullptr) {
        into_.other_quotas.push_back(name);
      } else {
        amounts[name] = milli;
      }
    }
    return amounts;
  }

  void read_priorities(Json quota, const std::string& role) {
    SnapshotQuota& role_quota = into_.quotas[role];
    role_quota.lend = is_set(quota, "lend");
    role_quota.priority = numbers_.priority(quota, "priority", role);
    role_quota.priority_max = numbers_.priority(quota, "priority_max", role);
  }

  MasterRoles& into_;
  PageNumbers numbers_;
};

}  // namespace

Result<Resources> MasterResources::exact() const {
  if (!list) return Resources();
  return parse_resources_json(value_text(*list));
}

StateFound read_master_state(Json page, MasterStateHandler& handler,
                             std::optional<Refusal>& error) {
  MasterStateReader reader(handler, error);
  if (const auto state = json_at(page, "get_state")) return reader.read_answer(*state);
  // Reject an agent's /state, which also has `frameworks`, but can be recognized by its top-level
  // `resources`.
  if (!has_list(page, "slaves") && (!has_list(page, "frameworks") || json_at(page, "resources"))) {
    return StateFound::No;
  }
  return reader.read_page(page);
}

bool is_state_part(Json page) { return json_at(page, "next_part").has_value(); }

Result<void> for_each_state_part(const AskMaster& ask,
                                 const std::function<Result<void>(Json)>& take) {
  std::set<std::string> asked;
  for (std::string part = "first"; !part.empty();) {
    const bool is_id = part.find_first_of(" &#%\r\n") == std::string::npos;
    if (!is_id || !asked.insert(part).second)
      return refuse("/state: next_part is " + quote_input(part) +
                    "; expected the id of an agent that has not been read yet");
    const auto page = ask("/state", "part=" + part);
    TRY(page);
    part = text_in(*page, "next_part");
    TRY(take(*page));
  }
  return {};
}

std::optional<MasterRoles> read_master_roles(Json page, std::optional<Refusal>& error) {
  const std::vector<Json> weights = list_in(page, "");
  const bool is_weights = page.is_array() && (weights.empty() || json_at(weights[0], "weight"));
  if (!is_weights && !has_list(page, "roles") && !json_at(page, "get_roles") &&
      !json_at(page, "get_weights") && !json_at(page, "get_quota")) {
    return std::nullopt;
  }
  MasterRoles roles;
  MasterRolesReader reader(roles, error);
  for (const Json entry : weights) reader.read_weight(entry, "role");
  for (const Json entry : list_in(page, "/get_weights/weight_infos"))
    reader.read_weight(entry, "role");
  for (const Json entry : list_in(page, "/get_roles/roles")) reader.read_weight(entry, "name");
  for (const Json entry : list_in(page, "roles")) reader.read_role(entry);
  for (const Json config : list_in(page, "/get_quota/status/configs")) reader.read_config(config);
  return roles;
}

MaintenanceScheduled read_master_schedule(Json page) {
  MaintenanceScheduled schedule;
  for (const Json window : list_in(page, "windows")) {
    MaintenanceWindow& added = schedule.windows.emplace_back();
    added.unavailability = {
        Time{integer_in(window, "/unavailability/start/nanoseconds").value_or(0)},
        Duration{integer_in(window, "/unavailability/duration/nanoseconds").value_or(0)}};
    for (const Json machine : list_in(window, "machine_ids")) {
      added.machines.push_back({Text(text_in(machine, "hostname")), Text(text_in(machine, "ip"))});
    }
  }
  return schedule;
}

}  // namespace meseta::planning
