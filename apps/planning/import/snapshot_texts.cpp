#include "planning/import/snapshot_texts.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>

#include "engine/resources/attributes.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/role.hpp"
#include "planning/import/offered_types.hpp"
#include "planning/import/rules_yaml.hpp"
#include "planning/import/slurm_yaml.hpp"
#include "text/numbers.hpp"
#include "text/page_values.hpp"
#include "text/yaml.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kSnapshotClassesMax = 10'000;
constexpr std::size_t kYamlColumns = 100;

std::string milli_text(std::int64_t milli) { return to_string(Quantity{milli}); }

void add_amount_entries(const SnapshotAmounts& amounts, const std::string& role,
                        std::vector<std::string>& entries) {
  const auto add = [&](std::string_view name, std::int64_t milli) {
    if (milli == 0) return;
    entries.push_back(std::string(name) + (role.empty() ? "" : "(" + role + ")") + ":" +
                      milli_text(milli));
  };
  add("cpus", amounts.cpus);
  add("mem", amounts.mem);
  add("disk", amounts.disk);
  add("gpus", amounts.gpus);
  for (const auto& [name, milli] : amounts.others) add(name, milli);
}

std::string agent_resources_text(const SnapshotAgent& agent) {
  SnapshotAmounts open = agent.total;
  for (const auto& [role, part] : agent.reserved) open = open.excess_over(part);
  std::vector<std::string> entries;
  add_amount_entries(open, "", entries);
  if (!agent.ports.empty()) entries.push_back("ports:" + agent.ports);
  for (const auto& [role, part] : agent.reserved) add_amount_entries(part, role, entries);
  return join_texts(entries, ";");
}

std::string agent_attributes_text(const SnapshotAgent& agent) {
  std::string text;
  for (const auto& [name, value] : agent.attributes) {
    text.append(text.empty() ? "" : ";").append(name).append(":") += value;
  }
  return text;
}

std::string agent_price_text(std::int64_t monthly) {
  constexpr std::int64_t kWhole = 1'000'000;
  const bool hourly = monthly % kPriceHours == 0;
  const std::int64_t price = hourly ? monthly / kPriceHours : monthly;
  std::string decimals = "." + std::to_string(kWhole + price % kWhole).substr(1);
  decimals.erase(decimals.find_last_not_of(".0") + 1);
  return std::to_string(price / kWhole) + decimals + (hourly ? "/h" : "/month");
}

std::string class_fields_text(const SnapshotAgent& agent) {
  std::string text = "    resources: " + json_quoted(agent_resources_text(agent)) + "\n";
  if (!agent.gpu_model.empty()) text += "    devices: " + yaml_word(agent.gpu_model) + "\n";
  if (!agent.attributes.empty())
    text += "    attributes: " + json_quoted(agent_attributes_text(agent)) + "\n";
  if (!agent.domain.empty())
    text += "    domain: " + yaml_word(join_texts(agent.domain, "/")) + "\n";
  if (agent.price) text += "    price: " + agent_price_text(*agent.price) + "\n";
  return text + terms_yaml(agent.terms);
}

// Returns a descriptive name for the agent's class, such as `rack-1-32c-128g`, `96c-384g-8gpu` or
// `eu-1a-m5-large`.
std::string class_name_of(const SnapshotAgent& agent) {
  constexpr std::size_t kPlaceBytesMax = 20;
  std::string name =
      agent.domain.empty() ? "" : agent.domain.back().substr(0, kPlaceBytesMax) + "-";
  name += agent.instance_type;
  // Replace dots, because they separate the parts of a path in --set.
  std::replace(name.begin(), name.end(), '.', '-');
  if (!agent.instance_type.empty()) return name;
  const std::int64_t mib = agent.total.mem / 1000;
  name += std::to_string((agent.total.cpus + 500) / 1000) + "c-";
  name += mib < 1024 ? std::to_string(mib) + "m" : std::to_string((mib + 512) / 1024) + "g";
  return agent.total.gpus == 0 ? name : name + "-" + milli_text(agent.total.gpus) + "gpu";
}

struct SnapshotClass {
  std::string name;
  std::string fields;
  std::vector<const SnapshotAgent*> agents;
};

// Groups the agents into classes, ordered by the position of each class's first agent.
std::vector<SnapshotClass> classes_of(const std::vector<SnapshotAgent>& agents) {
  std::vector<SnapshotClass> classes;
  std::unordered_map<std::string, std::size_t> known;
  // A class name must differ from every agent's name. Agents that are later added to a class are
  // named after it, so their names must not collide with existing agents either.
  std::unordered_map<std::string, std::size_t> taken;
  for (const SnapshotAgent& agent : agents) {
    std::string fields = class_fields_text(agent);
    const auto [found, fresh] = known.try_emplace(fields + agent.instance_type, classes.size());
    if (fresh) classes.push_back({.fields = std::move(fields)});
    classes[found->second].agents.push_back(&agent);
    taken.emplace(agent.name, 1);
    taken.emplace(agent.name.substr(0, agent.name.rfind('-')), 1);
  }
  for (SnapshotClass& one : classes) {
    // This length leaves space for the suffix `-cordoned` and a number.
    constexpr std::size_t kCordonedBytesMax = 48;
    std::string base = class_name_of(*one.agents.front());
    if (one.agents.front()->terms.cordoned) base = base.substr(0, kCordonedBytesMax) + "-cordoned";
    if (one.agents.front()->offered && is_spot(*one.agents.front())) base += "-spot";
    one.name = base;
    while (!taken.emplace(one.name, 1).second)
      one.name = base + "-" + std::to_string(++taken[base]);
  }
  return classes;
}

std::string host_names_text(const SnapshotClass& agents) {
  std::string text = "    names: [";
  const std::size_t indent = text.size();
  std::size_t line = 0;
  for (const SnapshotAgent* const agent : agents.agents) {
    const std::string name = yaml_word(agent->name);
    if (agent != agents.agents.front()) {
      const bool fits = text.size() - line + name.size() + 3 <= kYamlColumns;
      if (!fits) line = text.size() + 2;
      text += fits ? ", " : ",\n" + std::string(indent, ' ');
    }
    text += name;
  }
  return text + "]\n";
}

void add_cluster_text(const ClusterSnapshot& snapshot, ScenarioText& to) {
  to.yaml +=
      "\n# Agents that differ only in their names are a class. `mem` and `disk` are "
      "in MB.\n# To add or remove agents: --set cluster.NAME.count=N\ncluster:\n";
  for (const SnapshotClass& agents : classes_of(snapshot.agents)) {
    const SnapshotAgent& first = *agents.agents.front();
    to.yaml += "  - name: " + yaml_word(agents.name) +
               "\n    count: " + std::to_string(first.offered ? 0 : agents.agents.size()) + "\n" +
               agents.fields + (first.offered ? "" : host_names_text(agents));
    ++to.classes;
    if (agent_attributes_text(first).size() > Attributes::kSizeMax ||
        first.attributes.size() >= Attributes::kCountMax) {
      to.within_limits = false;
    }
  }
}

std::string quota_field(const char* field, const std::map<std::string, std::int64_t>& amounts) {
  std::vector<std::string> entries;
  entries.reserve(amounts.size());
  for (const auto& [name, milli] : amounts) entries.push_back(name + ":" + milli_text(milli));
  return amounts.empty() ? ""
                         : std::string(", ") + field + ": \"" + join_texts(entries, ";") + "\"";
}

std::string quota_priority_fields(const SnapshotQuota& quota) {
  std::string text = quota.lend ? ", lend: true" : "";
  if (quota.priority) text += ", priority: " + std::to_string(*quota.priority);
  if (quota.priority_max) text += ", priority_max: " + std::to_string(*quota.priority_max);
  return text;
}

bool any_snapshot_task(const ClusterSnapshot& snapshot, bool (*test)(const SnapshotTask&)) {
  return std::ranges::any_of(snapshot.frameworks, [&](const auto& one) {
    return std::ranges::any_of(one.second.tasks, test);
  });
}

bool has_task_priorities(const ClusterSnapshot& snapshot) {
  return any_snapshot_task(snapshot,
                           [](const SnapshotTask& task) { return task.priority.has_value(); });
}

bool has_further_resources(const SnapshotTask& task) {
  return task.needs.mem % 1000 != 0 || task.needs.disk % 1000 != 0 || !task.needs.others.empty();
}

// Formats the resources that the task list's other columns cannot hold: fractions of a MiB, and
// other scalars.
std::string further_resources_text(const SnapshotAmounts& needs) {
  std::vector<std::string> entries;
  add_amount_entries({.mem = needs.mem % 1000, .disk = needs.disk % 1000, .others = needs.others},
                     "", entries);
  return join_texts(entries, ";");
}

std::string loss_scope_fields(const LossScope& scope, const ClusterSnapshot& snapshot) {
  std::string text = scope.of_evictions ? ", of_evictions: true" : "";
  std::vector<std::string> sets;
  std::vector<std::string> roles;
  sets.reserve(scope.rules.size());
  roles.reserve(scope.roles.size());
  for (const std::uint32_t set : scope.rules) sets.push_back(yaml_word(snapshot.rules[set].name));
  for (const std::string& role : scope.roles) roles.push_back(yaml_word(role));
  if (!sets.empty()) text += ", rules: [" + join_texts(sets, ", ") + "]";
  if (!roles.empty()) text += ", roles: [" + join_texts(roles, ", ") + "]";
  return text;
}

std::string origin_yaml(const ClusterSnapshot& snapshot) {
  std::string text = "imported_from: ";
  text +=
      snapshot.system == SourceSystem::Mesos ? "mesos" : content_key(system_name(snapshot.system));
  text += snapshot.currency.empty() ? "\n" : "\ncurrency: " + yaml_word(snapshot.currency) + "\n";
  if (!snapshot.date.empty()) text += "imported_at: " + json_quoted(snapshot.date) + "\n";
  if (snapshot.most_allocated) text += "most_allocated: true\n";
  const char* head =
      "\n# What can make an answer wrong. Remove an entry if it does not apply.\nlosses:\n";
  for (const auto& [what, loss] : snapshot.losses) {
    if (!loss.extent) continue;
    const auto [errs, tasks, agents] = *loss.extent;
    text.append(std::exchange(head, "")).append("  - {what: ") += json_quoted(what);
    if (tasks != 0) text += ", tasks: " + std::to_string(tasks);
    if (agents != 0) text += ", agents: " + std::to_string(agents);
    if (errs != Errs::Either)
      text += errs == Errs::Optimistic ? ", errs: optimistic" : ", errs: pessimistic";
    text += loss_scope_fields(loss.scope, snapshot) + "}\n";
  }
  return text;
}

std::string policy_yaml(const ClusterSnapshot& snapshot) {
  const bool preempts = snapshot.preemption.value_or(false);
  const bool of_pods = snapshot.system == SourceSystem::Kubernetes;
  if (snapshot.weights.empty() && snapshot.quotas.empty() && !preempts && !of_pods) return "";
  std::string text = "\npolicy:\n";
  // Lower the minimum offer size, because a pod can use even the last small remainder of a node.
  if (of_pods) text += "  min_allocatable_resources: \"cpus:0.001|mem:0.001\"\n";
  if (preempts) {
    text += "  preemption: true\n";
    for (const auto& [name, value] : snapshot.preemption_settings) {
      text.append("  ").append(name).append(": ").append(value) += '\n';
    }
  }
  if (!snapshot.weights.empty()) text += "  weights:\n";
  for (const auto& [role, weight] : snapshot.weights) {
    text += "    - {role: " + yaml_word(role) + ", weight: " + milli_text(weight) + "}\n";
  }
  if (!snapshot.quotas.empty()) text += "  quotas:\n";
  for (const auto& [role, quota] : snapshot.quotas) {
    text += "    - {role: " + yaml_word(role) + quota_field("guarantees", quota.guarantees) +
            quota_field("limits", quota.limits) + quota_priority_fields(quota) + "}\n";
  }
  return text;
}

std::string frameworks_yaml(const ClusterSnapshot& snapshot) {
  std::set<std::string, std::less<>> reserving;
  for (const SnapshotAgent& agent : snapshot.agents) {
    for (const auto& [role, part] : agent.reserved) reserving.insert(role);
  }
  std::string text = "\nframeworks:\n";
  for (const auto& [key, framework] : snapshot.frameworks) {
    const std::string name = yaml_word(framework.name);
    text += "  - name: " + name + "\n    role: " + yaml_word(framework.role) + "\n";
    // Only frameworks with `offers: on_demand` use reservations, borrow and preempt. Kubernetes and
    // Slurm make no offers at all, so their frameworks are always on demand.
    bool on_demand = snapshot.system != SourceSystem::Mesos || snapshot.preemption.value_or(false);
    for (std::string_view role = framework.role; !role.empty(); role = parent(role)) {
      on_demand = on_demand || reserving.contains(role);
    }
    const bool queued = snapshot.replays && snapshot.system == SourceSystem::Slurm;
    if ((on_demand || snapshot.replays) && !queued) text += "    offers: on_demand\n";
    if (framework.rules != 0)
      text += "    rules: " + yaml_word(snapshot.rules[framework.rules].name) + "\n";
    text += "    trace: {select: {framework: " + name + "}";
    text += !queued ? "}\n" : snapshot.backfills ? ", start: easy}\n" : ", start: fcfs}\n";
  }
  return text;
}

// Formats the task list's columns from `duration` to `failed`.
std::string past_fields(const PastRun& past) {
  std::string text;
  for (const auto time : {std::optional(past.duration), std::optional(past.submit), past.wait,
                          past.estimate, past.deadline}) {
    text += (time ? decimal(time->ns, 9) : "") + ",";
  }
  return text + (past.failed ? "1" : "0");
}

// Formats the task list's columns `cards`, `card_milli` and `models`. A task uses an equal share of
// each of its GPUs.
std::string card_fields(const SnapshotTask& task) {
  const std::int64_t cards = (task.needs.gpus + 999) / 1000;
  if (cards == 0) return "0,,";
  return std::to_string(cards) + "," + std::to_string(task.needs.gpus / cards) + "," +
         task.gpu_model;
}

}  // namespace

ScenarioText snapshot_scenario(const ClusterSnapshot& snapshot, const ScenarioHead& head) {
  ScenarioText scenario;
  for (const std::string& comment : head.comments) scenario.yaml += "# " + comment + "\n";
  scenario.yaml += "name: " + yaml_word(head.name) + "\n";
  scenario.yaml += snapshot.replays ? ""
                   : snapshot.system == SourceSystem::Slurm
                       ? "duration: 1d  # Jobs run until their time limit.\n"
                       : "duration: 10m  # The tasks do not end.\n";
  scenario.yaml += origin_yaml(snapshot);
  add_cluster_text(snapshot, scenario);
  scenario.yaml += policy_yaml(snapshot);
  if (!snapshot.frameworks.empty()) {
    scenario.yaml +=
        "\n# The tasks, each with the agent on which it runs. Those without one wait.\n"
        "traces:\n  - {name: tasks, format: tasks, jobs: " +
        yaml_word(head.task_file) +
        (has_task_priorities(snapshot) ? ", priorities: true}\n" : "}\n") +
        frameworks_yaml(snapshot);
  }
  if (snapshot.slurm) scenario.yaml += slurm_yaml(*snapshot.slurm);
  scenario.yaml += budgets_yaml(snapshot.budgets);
  scenario.yaml += rules_yaml(std::span(snapshot.rules).subspan(1));
  if (scenario.classes > kSnapshotClassesMax || scenario.yaml.size() > kYamlBytesMax)
    scenario.within_limits = false;
  return scenario;
}

std::vector<std::string> class_names_of(const std::vector<SnapshotAgent>& agents) {
  std::vector<std::string> names(agents.size());
  for (const SnapshotClass& one : classes_of(agents)) {
    for (const SnapshotAgent* const agent : one.agents)
      names[static_cast<std::size_t>(agent - agents.data())] = one.name;
  }
  return names;
}

std::string snapshot_task_list(const ClusterSnapshot& snapshot) {
  if (snapshot.frameworks.empty()) return "";
  std::string text = "name,framework,agent,cpus,mem,disk,cards,card_milli,models,tasks,duration";
  if (snapshot.replays) text += ",submit,wait,estimate,deadline,failed";
  const bool accounted = snapshot.replays && snapshot.system == SourceSystem::Slurm;
  if (accounted) text += kAccountingColumns;
  const bool ranked = has_task_priorities(snapshot);
  const bool ruled =
      any_snapshot_task(snapshot, [](const SnapshotTask& task) { return task.rules != 0; });
  const bool further = any_snapshot_task(snapshot, has_further_resources);
  text.append(ranked ? ",priority" : "").append(ruled ? ",rules" : "") +=
      further ? ",resources\n" : "\n";
  const auto add = [&](std::string_view field) { (text += ',') += field; };
  for (const auto& [key, framework] : snapshot.frameworks) {
    for (const SnapshotTask& task : framework.tasks) {
      text += task.name;
      add(framework.name);
      add(task.agent);
      add(milli_text(task.needs.cpus));
      add(std::to_string(task.needs.mem / 1000));
      add(std::to_string(task.needs.disk / 1000));
      add(card_fields(task));
      add(std::to_string(task.count));
      add(task.past           ? past_fields(*task.past)
          : task.seconds_left ? std::to_string(*task.seconds_left)
                              : "");
      if (accounted) add(accounting_fields(task.past.value_or(PastRun()).accounting));
      if (ranked) add(task.priority ? std::to_string(*task.priority) : "");
      if (ruled) add(snapshot.rules[task.rules].name);
      if (further) add(has_further_resources(task) ? further_resources_text(task.needs) : "");
      text += '\n';
    }
  }
  return text;
}

}  // namespace meseta::planning
