#include "planning/import/snapshot_simplifier.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "engine/allocator/quota_check.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/cards.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/traces/table.hpp"
#include "planning/import/agent_conditions.hpp"
#include "planning/import/master_rules.hpp"
#include "planning/import/single_labels.hpp"
#include "planning/import/unlisted_use.hpp"
#include "text/known_names.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kSnapshotFrameworksMax = 10'000;
constexpr std::int64_t kSnapshotCardsMilliMax = std::int64_t{Cards::kCountMax} * 1000;

// Returns `wanted` capped at `most`, with the GPUs rounded down to whole cards.
SnapshotAmounts agent_amounts(const SnapshotAmounts& wanted, const SnapshotAmounts& most) {
  SnapshotAmounts part = wanted.excess_over(wanted.excess_over(most));
  part.gpus -= part.gpus % 1000;
  return part;
}

void round_agent(SnapshotAgent& agent, ClusterSnapshot& snapshot) {
  const std::int64_t gpus = agent.total.gpus;
  agent.total = agent_amounts(agent.total, {kSnapshotMilliMax, kSnapshotMilliMax, kSnapshotMilliMax,
                                            kSnapshotCardsMilliMax, agent.total.others});
  if (agent.total.gpus != gpus) {
    snapshot.add_loss("kept only whole GPUs of agents, and at most 1024", agent.name,
                      {Errs::Pessimistic, 0, 1});
  }
  if (agent.total.gpus == 0) agent.gpu_model.clear();
  SnapshotAmounts left = agent.total;
  for (auto& [role, part] : agent.reserved) {
    part = role == kEverybody ? SnapshotAmounts() : agent_amounts(part, left);
    left = left.excess_over(part);
  }
  std::erase_if(agent.reserved, [](const auto& one) { return one.second == SnapshotAmounts(); });
  const auto ports = parse_resources("ports:" + agent.ports);
  const bool are_ranges = agent.ports.find_first_not_of("[0123456789-, ]") == std::string::npos;
  if (!ports || ports->empty() || !are_ranges || !agent.ports.starts_with('[')) agent.ports.clear();
}

bool is_cordoning_taint(const placement::Taint& taint) {
  if (taint.effect == placement::Effect::PreferNoSchedule) return false;
  return taint.key == placement::kCordonTaint || taint.key == "node.kubernetes.io/not-ready" ||
         taint.key == "node.kubernetes.io/unreachable" ||
         taint.key == "node-role.kubernetes.io/control-plane" ||
         taint.key == "node-role.kubernetes.io/master";
}

void resolve_cordon(SnapshotAgent& agent, bool all_agents, ClusterSnapshot& snapshot) {
  const bool closed = agent.terms.cordoned || !agent.closed_reason.empty();
  agent.terms.cordoned = closed && !all_agents;
  if (all_agents && (std::erase_if(agent.terms.taints, is_cordoning_taint) > 0 || closed)) {
    snapshot.add_loss("--all-agents has enabled agents that currently accept no new tasks",
                      agent.name, {Errs::Optimistic, 0, 1});
  } else if (!agent.closed_reason.empty()) {
    snapshot.add_remark(
        "agents that " + agent.closed_reason + " take no new tasks (see --all-agents)", agent.name);
  }
}

// Copies the agent's labels into its attributes, because offer constraints and planning questions
// about domains see only attributes. Also fills in the instance type.
void labels_to_attributes(SnapshotAgent& agent) {
  for (const auto& [name, value] : agent.terms.labels) {
    // The import has added a dot to these labels, to distinguish them from the agent's built-in
    // properties with the same names.
    const bool dotted = name == ".zone" || name == ".region" || name == ".domain";
    if (name.starts_with('.') && !dotted) continue;
    agent.attributes.emplace(name.substr(dotted ? 1 : 0),
                             value == placement::kOwnName ? agent.name : value);
  }
  for (const char* const name :
       {"node.kubernetes.io/instance-type", "beta.kubernetes.io/instance-type", "instance_type",
        "instance-type"}) {
    const auto found = agent.attributes.find(name);
    if (agent.instance_type.empty() && found != agent.attributes.end())
      agent.instance_type = found->second;
  }
}

// Simplifies and sorts the agents. Returns the ids of the agents that were left out.
std::set<std::string> simplify_agents(ClusterSnapshot& snapshot, bool all_agents) {
  std::set<std::string> seen;
  std::set<std::string> gone;
  std::vector<SnapshotAgent> kept;
  for (SnapshotAgent& agent : snapshot.agents) {
    if (!seen.insert(agent.id).second) {
      snapshot.add_remark("left out agents that are listed more than once", agent.name);
      continue;
    }
    round_agent(agent, snapshot);
    if (agent.total == SnapshotAmounts()) {
      snapshot.add_loss("left out agents without resources", agent.name, {Errs::Either, 0, 1});
    } else if (agent.closed_reason == kPlannedAgents && !all_agents) {
      snapshot.add_remark("left out agents that " + agent.closed_reason + " (see --all-agents)",
                          agent.name);
    } else {
      resolve_cordon(agent, all_agents, snapshot);
      labels_to_attributes(agent);
      kept.push_back(std::move(agent));
      continue;
    }
    gone.insert(agent.id);
  }
  std::sort(kept.begin(), kept.end(), [](const SnapshotAgent& a, const SnapshotAgent& b) {
    return std::tie(a.name, a.id) < std::tie(b.name, b.id);
  });
  snapshot.agents = std::move(kept);
  return gone;
}

Result<void> derive_domains(ClusterSnapshot& snapshot, const std::vector<std::string>& attributes) {
  const std::set<std::string> asked = properties_in(snapshot.rules);
  std::set<std::string> known;
  for (SnapshotAgent& agent : snapshot.agents) {
    // The frameworks' constraints refer to the agent's real domain, so keep that domain as labels
    // before replacing it.
    for (std::size_t level = 0;
         snapshot.system == SourceSystem::Mesos && level < agent.domain.size(); ++level) {
      const char* const name = level == 0 ? "region" : "zone";
      if (asked.contains(name)) agent.terms.labels.push_back({name, agent.domain[level]});
    }
    if (snapshot.system == SourceSystem::Mesos && !agent.domain.empty() && asked.contains("domain"))
      agent.terms.labels.push_back({"domain", join_texts(agent.domain, "/")});
    agent.domain.clear();
    for (const auto& [name, value] : agent.attributes) known.insert(name);
    for (const std::string& name : attributes) {
      const auto found = agent.attributes.find(name);
      if (found == agent.attributes.end()) {
        snapshot.add_loss("agents lack an attribute named in --domain-from", agent.name,
                          {Errs::Either, 0, 1});
        break;
      }
      agent.domain.push_back(found->second);
    }
  }
  for (const std::string& name : attributes) {
    if (known.contains(name)) continue;
    return refuse("--domain-from: no agent has the attribute " + quote_input(name) +
                  known_names(name, {known.begin(), known.end()}, "agents with attributes"));
  }
  return {};
}

// Returns true for labels that Kubernetes and its add-ons put on all nodes, and that add no
// information.
bool is_routine_label(const std::string& name) {
  return name == "kubernetes.io/hostname" ||
         name.find("beta.kubernetes.io/") != std::string::npos ||
         name.starts_with("topology.kubernetes.io/") ||
         name.starts_with("feature.node.kubernetes.io/") || name.starts_with("nvidia.com/");
}

// Removes attributes that differ on most agents, unless a rule uses them. An attribute such as a
// serial number would put each agent into its own class.
void simplify_attributes(ClusterSnapshot& snapshot) {
  constexpr std::size_t kValuesKept = 16;
  std::map<std::string, std::pair<std::size_t, std::set<std::string>>> uses;
  for (SnapshotAgent& agent : snapshot.agents) {
    if (snapshot.system == SourceSystem::Kubernetes) {
      std::erase_if(agent.attributes, [](const auto& one) { return is_routine_label(one.first); });
    }
    for (const auto& [name, value] : agent.attributes) {
      auto& [agents, values] = uses[name];
      ++agents;
      values.insert(value);
    }
  }
  const std::set<std::string> asked = properties_in(snapshot.rules);
  std::set<std::string> gone;
  for (const auto& [name, use] : uses) {
    if (use.second.size() <= std::max(kValuesKept, use.first / 2) || asked.contains(name)) continue;
    snapshot.add_remark("left out attributes that differ on most agents", name);
    gone.insert(name);
  }
  for (SnapshotAgent& agent : snapshot.agents) {
    std::erase_if(agent.attributes, [&](const auto& one) { return gone.contains(one.first); });
  }
}

// Brings the task's values into the ranges that a task list allows. Returns the reason why the task
// must be left out, or null if it can be kept.
const char* round_task(SnapshotTask& task) {
  constexpr std::int64_t kTaskCpusMilliMax = 100'000'000;
  constexpr std::uint32_t kTaskCountMax = 1'000'000;
  SnapshotAmounts& needs = task.needs;
  std::erase_if(needs.others, [](const auto& one) { return one.second == 0; });
  if (task.seconds_left) {
    task.seconds_left = std::clamp<std::int64_t>(*task.seconds_left, 1, kTraceSecondsMax);
  }
  const bool fits = needs.cpus <= kTaskCpusMilliMax && needs.gpus <= kSnapshotCardsMilliMax &&
                    std::max(needs.mem, needs.disk) <= kSnapshotMilliMax &&
                    task.count <= kTaskCountMax;
  return fits ? nullptr : "left out tasks that are too large for a list of tasks";
}

void simplify_tasks(ClusterSnapshot& snapshot, const std::set<std::string>& gone) {
  std::unordered_set<std::string_view> agents;
  for (const SnapshotAgent& agent : snapshot.agents) agents.insert(agent.id);
  for (auto& [key, framework] : snapshot.frameworks) {
    std::unordered_set<std::string> seen;
    std::vector<SnapshotTask> kept;
    seen.reserve(framework.tasks.size());
    kept.reserve(framework.tasks.size());
    for (SnapshotTask& task : framework.tasks) {
      const char* loss = round_task(task);
      // A simulation runs a task without resources only if the task has rules, so give it a
      // placeholder rule set.
      if (task.rules == 0 && framework.rules == 0 && task.needs == SnapshotAmounts()) {
        task.rules =
            snapshot.add_rules({.name = "no-resources", .labels = {{"resources", "none"}}});
      }
      if (!task.past && !seen.insert(task.name + ' ' + task.agent).second) {
        snapshot.add_remark("left out tasks that are listed more than once", task.name);
        continue;
      }
      if (!task.agent.empty() && !agents.contains(task.agent)) {
        loss = gone.contains(task.agent) ? "left out the tasks of agents that were left out"
                                         : "left out tasks on agents that are not listed";
      }
      loss != nullptr ? snapshot.add_loss(loss, task.name, {Errs::Either, task.count})
                      : kept.push_back(std::move(task));
    }
    framework.tasks = std::move(kept);
    if (framework.tasks.empty())
      snapshot.add_remark("left out frameworks without tasks", framework.name);
  }
  std::erase_if(snapshot.frameworks, [](const auto& one) { return one.second.tasks.empty(); });
}

void merge_frameworks(ClusterSnapshot& snapshot) {
  snapshot.add_loss("merged the frameworks of each role, as there are more than 10000");
  std::map<std::string, SnapshotFramework> merged;
  for (auto& [key, framework] : snapshot.frameworks) {
    SnapshotFramework& all = merged[framework.role];
    all.name = all.role = framework.role;
    for (SnapshotTask& task : framework.tasks) {
      if (task.rules == 0) task.rules = framework.rules;
    }
    all.tasks.insert(all.tasks.end(), framework.tasks.begin(), framework.tasks.end());
  }
  snapshot.frameworks = std::move(merged);
}

void simplify_weights(ClusterSnapshot& snapshot) {
  constexpr std::int64_t kSeenWeightMilliMax = 1'048'576;
  for (auto& [role, weight] : snapshot.weights) {
    const std::int64_t valid = std::clamp<std::int64_t>(weight, 1, kSeenWeightMilliMax);
    if (std::exchange(weight, valid) != valid) {
      snapshot.add_loss("clamped weights to the range from 0.001 to 1048.576", role);
    }
  }
  std::erase_if(snapshot.weights, [](const auto& one) { return one.second == 1000; });
}

void simplify_quotas(ClusterSnapshot& snapshot) {
  std::map<std::string, SnapshotQuota> kept;
  for (auto& [role, quota] : snapshot.quotas) {
    if (role == kEverybody || quota.empty()) continue;
    if (kept.size() < kQuotaConfigsMax) {
      kept[role] = std::move(quota);
    } else {
      snapshot.add_loss("left out quotas after the first 1024", role, {Errs::Optimistic});
    }
  }
  snapshot.quotas = std::move(kept);
}

// Records a loss for each role that uses more than its limit. A real cluster keeps running tasks
// when a limit is lowered, but a simulation has to launch those tasks, and the limit prevents that.
void note_exceeded_limits(ClusterSnapshot& snapshot) {
  std::map<std::string_view, SnapshotAmounts> used;
  for (const auto& [key, framework] : snapshot.frameworks) {
    SnapshotAmounts sum;
    for (const SnapshotTask& task : framework.tasks) {
      if (!task.agent.empty()) sum += task.needs;
    }
    for (std::string_view role = framework.role; !role.empty(); role = parent(role)) {
      used[role] += sum;
    }
  }
  for (const auto& [role, quota] : snapshot.quotas) {
    SnapshotAmounts& sum = used[role];
    if (std::any_of(quota.limits.begin(), quota.limits.end(),
                    [&](const auto& limit) { return sum[limit.first] > limit.second; })) {
      // For Kubernetes, restrict the loss to this role. A pod whose replacement a quota would
      // refuse already has that recorded in its rules.
      const bool of_pods = snapshot.system == SourceSystem::Kubernetes;
      snapshot.add_loss("roles use more than their limit, so some of their tasks wait in a run",
                        role, {Errs::Optimistic},
                        of_pods ? LossScope{.roles = {role}} : LossScope());
    }
  }
}

}  // namespace

Result<void> simplify_snapshot(ClusterSnapshot& snapshot, const SimplifyOptions& options) {
  if (snapshot.agents.empty()) {
    return refuse("there are no agents; expected a source that lists the agents or nodes, too");
  }
  const std::set<std::string> gone = simplify_agents(snapshot, options.all_agents);
  if (snapshot.agents.empty()) {
    return refuse("no existing agent has resources; expected at least one");
  }
  simplify_tasks(snapshot, gone);
  if (snapshot.system == SourceSystem::Mesos && !snapshot.replays) resolve_master_rules(snapshot);
  if (!options.domain_from.empty()) TRY(derive_domains(snapshot, options.domain_from));
  unify_single_labels(snapshot);
  simplify_attributes(snapshot);
  add_unlisted_use(snapshot);
  if (snapshot.frameworks.size() > kSnapshotFrameworksMax) merge_frameworks(snapshot);
  simplify_weights(snapshot);
  simplify_quotas(snapshot);
  note_exceeded_limits(snapshot);
  if (!snapshot.has_task_list) {
    snapshot.add_loss("no source lists tasks", "", {Errs::Optimistic, 0, snapshot.agents.size()});
  }
  if (snapshot.system == SourceSystem::Mesos && !snapshot.has_role_list) {
    snapshot.add_loss("left out weights and quotas, as /state has none; add a file with /roles", "",
                      {Errs::Optimistic});
  }
  return {};
}

}  // namespace meseta::planning
