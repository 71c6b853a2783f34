#include "planning/import/snapshot_texts.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "engine/resources/attributes.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/role.hpp"
#include "model/traces/table.hpp"
#include "text/page_values.hpp"
#include "text/yaml.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kSeenClassesMax = 10'000;
constexpr std::size_t kYamlColumns = 100;

std::string milli_text(std::int64_t milli) { return to_string(Quantity{milli}); }

// In quotes, unless YAML reads it as the same text without.
std::string yaml_word(const std::string& text) {
  const bool plain = !text.empty() && !same_word(text, "null") &&
                     std::isalnum(static_cast<unsigned char>(text[0])) != 0 &&
                     std::all_of(text.begin(), text.end(), [](char c) {
                       return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' ||
                              c == '_' || c == '.' || c == '/';
                     });
  return plain ? text : json_quoted(text);
}

void add_amount_entries(const SeenAmounts& amounts, const std::string& role,
                        std::vector<std::string>& entries) {
  for (const auto& [name, milli] : {std::pair{"cpus", amounts.cpus},
                                    {"mem", amounts.mem},
                                    {"disk", amounts.disk},
                                    {"gpus", amounts.gpus}}) {
    if (milli == 0) continue;
    entries.push_back(name + (role.empty() ? "" : "(" + role + ")") + ":" + milli_text(milli));
  }
}

std::string agent_resources_text(const SeenAgent& agent) {
  SeenAmounts open = agent.total;
  for (const auto& [role, part] : agent.reserved) {
    open += {-part.cpus, -part.mem, -part.disk, -part.gpus};
  }
  std::vector<std::string> entries;
  add_amount_entries(open, "", entries);
  if (!agent.ports.empty()) entries.push_back("ports:" + agent.ports);
  for (const auto& [role, part] : agent.reserved) add_amount_entries(part, role, entries);
  return separated(entries, ";");
}

struct SeenClass {
  std::string resources;
  std::string attributes;
  std::string domain;
  std::vector<const SeenAgent*> agents;
};

// In the order of their first agents.
std::vector<SeenClass> classes_of(const std::vector<SeenAgent>& agents) {
  std::vector<SeenClass> classes;
  std::map<std::tuple<std::string, std::string, std::string, std::string>, std::size_t> known;
  for (const SeenAgent& agent : agents) {
    SeenClass made{.resources = agent_resources_text(agent),
                   .domain = separated(agent.domain, "/")};
    for (const auto& [name, value] : agent.attributes) {
      made.attributes.append(made.attributes.empty() ? "" : ";").append(name).append(":") += value;
    }
    const auto [found, fresh] = known.try_emplace(
        {made.domain, made.resources, agent.gpu_model, made.attributes}, classes.size());
    if (fresh) classes.push_back(std::move(made));
    classes[found->second].agents.push_back(&agent);
  }
  return classes;
}

// `rack-1-32c-128g`, `96c-384g-8gpu`
std::string class_name_of(const SeenAgent& agent) {
  constexpr std::size_t kPlaceBytesMax = 20;
  std::string name =
      agent.domain.empty() ? "" : agent.domain.back().substr(0, kPlaceBytesMax) + "-";
  std::replace(name.begin(), name.end(), '.', '-');  // Dots separate the parts of a path of --set.
  const std::int64_t mib = agent.total.mem / 1000;
  name += std::to_string((agent.total.cpus + 500) / 1000) + "c-";
  name += mib < 1024 ? std::to_string(mib) + "m" : std::to_string((mib + 512) / 1024) + "g";
  return agent.total.gpus == 0 ? name : name + "-" + milli_text(agent.total.gpus) + "gpu";
}

std::string host_names_text(const SeenClass& agents) {
  std::string text = "    names: [";
  const std::size_t indent = text.size();
  std::size_t line = 0;
  for (const SeenAgent* const agent : agents.agents) {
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
  // A class must not have the name of an agent, and neither must the agents that are added to it.
  std::map<std::string, std::size_t> taken;
  for (const SeenAgent& agent : snapshot.agents) {
    taken.emplace(agent.name, 1);
    taken.emplace(agent.name.substr(0, agent.name.rfind('-')), 1);
  }
  to.yaml +=
      "\n# Agents with the same resources, attributes and domain are a class. `mem` and `disk` are "
      "in MB.\n# To add or remove agents: --set cluster.NAME.count=N\ncluster:\n";
  for (const SeenClass& agents : classes_of(snapshot.agents)) {
    const SeenAgent& first = *agents.agents.front();
    const std::string base = class_name_of(first);
    std::string name = base;
    while (!taken.emplace(name, 1).second) name = base + "-" + std::to_string(++taken[base]);
    to.yaml += "  - name: " + name + "\n    count: " + std::to_string(agents.agents.size()) +
               "\n    resources: " + json_quoted(agents.resources) + "\n";
    if (!first.gpu_model.empty()) to.yaml += "    devices: " + yaml_word(first.gpu_model) + "\n";
    if (!agents.attributes.empty())
      to.yaml += "    attributes: " + json_quoted(agents.attributes) + "\n";
    if (!agents.domain.empty()) to.yaml += "    domain: " + yaml_word(agents.domain) + "\n";
    to.yaml += host_names_text(agents);
    ++to.classes;
    if (agents.attributes.size() > Attributes::kSizeMax ||
        first.attributes.size() >= Attributes::kCountMax) {
      to.within_limits = false;
    }
  }
}

std::string quota_field(const char* field, const std::map<std::string, std::int64_t>& amounts) {
  std::vector<std::string> entries;
  entries.reserve(amounts.size());
  for (const auto& [name, milli] : amounts) entries.push_back(name + ":" + milli_text(milli));
  return amounts.empty() ? "" : std::string(", ") + field + ": \"" + separated(entries, ";") + "\"";
}

std::string quota_priority_fields(const SeenQuota& quota) {
  std::string text = quota.lend ? ", lend: true" : "";
  if (quota.priority) text += ", priority: " + std::to_string(*quota.priority);
  if (quota.priority_max) text += ", priority_max: " + std::to_string(*quota.priority_max);
  return text;
}

bool has_task_priorities(const ClusterSnapshot& snapshot) {
  return std::ranges::any_of(snapshot.frameworks, [](const auto& one) {
    return std::ranges::any_of(one.second.tasks,
                               [](const SeenTask& task) { return task.priority.has_value(); });
  });
}

std::string seen_policy_text(const ClusterSnapshot& snapshot) {
  const bool preempts = snapshot.preemption.value_or(false);
  if (snapshot.weights.empty() && snapshot.quotas.empty() && !preempts) return "";
  std::string text = "\npolicy:\n";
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

std::string seen_frameworks_text(const ClusterSnapshot& snapshot) {
  std::set<std::string, std::less<>> reserving;
  for (const SeenAgent& agent : snapshot.agents) {
    for (const auto& [role, part] : agent.reserved) reserving.insert(role);
  }
  std::string text = "\nframeworks:\n";
  for (const auto& [key, framework] : snapshot.frameworks) {
    const std::string name = yaml_word(framework.name);
    text += "  - name: " + name + "\n    role: " + yaml_word(framework.role) + "\n";
    // Only such frameworks use reservations, lend and preempt. Kubernetes and Slurm make no offers
    // at all.
    bool on_demand = snapshot.system != SeenSystem::Mesos || snapshot.preemption.value_or(false);
    for (std::string_view role = framework.role; !role.empty(); role = parent(role)) {
      on_demand = on_demand || reserving.contains(role);
    }
    if (on_demand) text += "    offers: on_demand\n";
    if (!framework.attributes.empty()) text += "    offer_constraints:\n";
    for (const std::string& attribute : framework.attributes) {
      text += "      - attribute_constraints: [{attribute_name: " + yaml_word(attribute) +
              ", exists: true}]\n";
    }
    text += "    trace: {select: {framework: " + name + "}}\n";
  }
  return text;
}

// The columns `cards`, `card_milli` and `models`. A task has equal parts of its cards.
std::string card_fields(const SeenTask& task) {
  const std::int64_t cards = (task.needs.gpus + 999) / 1000;
  if (cards == 0) return "0,,";
  return std::to_string(cards) + "," + std::to_string(task.needs.gpus / cards) + "," +
         task.gpu_model;
}

}  // namespace

ScenarioText snapshot_scenario(const ClusterSnapshot& snapshot, const ScenarioHead& head) {
  ScenarioText made;
  for (const std::string& comment : head.comments) made.yaml += "# " + comment + "\n";
  made.yaml += "name: " + yaml_word(head.name) + "\n";
  made.yaml += snapshot.system == SeenSystem::Slurm
                   ? "duration: 1d  # Jobs run until their time limit.\n"
                   : "duration: 10m  # The tasks do not end.\n";
  add_cluster_text(snapshot, made);
  made.yaml += seen_policy_text(snapshot);
  if (!snapshot.frameworks.empty()) {
    made.yaml +=
        "\n# The tasks, each with the agent on which it runs. Those without one wait.\n"
        "traces:\n  - {name: tasks, format: tasks, jobs: " +
        yaml_word(head.task_file) +
        (has_task_priorities(snapshot) ? ", priorities: true}\n" : "}\n") +
        seen_frameworks_text(snapshot);
  }
  if (made.classes > kSeenClassesMax || made.yaml.size() > kYamlBytesMax)
    made.within_limits = false;
  return made;
}

std::string snapshot_task_list(const ClusterSnapshot& snapshot) {
  if (snapshot.frameworks.empty()) return "";
  std::string text = "name,framework,agent,cpus,mem,disk,cards,card_milli,models,tasks,duration";
  const bool ranked = has_task_priorities(snapshot);
  text += ranked ? ",priority\n" : "\n";
  for (const auto& [key, framework] : snapshot.frameworks) {
    for (const SeenTask& task : framework.tasks) {
      for (const std::string& field :
           {task.name, framework.name, task.agent, milli_text(task.needs.cpus),
            milli_text(task.needs.mem), milli_text(task.needs.disk), card_fields(task),
            std::to_string(task.count)}) {
        text.append(field) += ',';
      }
      if (task.seconds_left) text += std::to_string(*task.seconds_left);
      if (ranked) text += ',' + (task.priority ? std::to_string(*task.priority) : "");
      text += '\n';
    }
  }
  return text;
}

}  // namespace meseta::cli
