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

constexpr std::size_t kSeenFrameworksMax = 10'000;
constexpr std::int64_t kSeenCardsMilliMax = std::int64_t{Cards::kCountMax} * 1000;

// Returns `wanted` capped at `most`, with the GPUs rounded down to whole cards.
SeenAmounts agent_amounts(const SeenAmounts& wanted, const SeenAmounts& most) {
  SeenAmounts part = wanted.above(wanted.above(most));
  part.gpus -= part.gpus % 1000;
  return part;
}

void round_agent(SeenAgent& agent, ClusterSnapshot& snapshot) {
  const std::int64_t gpus = agent.total.gpus;
  agent.total = agent_amounts(agent.total, {kSeenMilliMax, kSeenMilliMax, kSeenMilliMax,
                                            kSeenCardsMilliMax, agent.total.others});
  if (agent.total.gpus != gpus) {
    snapshot.lose("kept only whole GPUs of agents, and at most 1024", agent.name,
                  {Errs::Pessimistic, 0, 1});
  }
  if (agent.total.gpus == 0) agent.gpu_model.clear();
  SeenAmounts left = agent.total;
  for (auto& [role, part] : agent.reserved) {
    part = role == kEverybody ? SeenAmounts() : agent_amounts(part, left);
    left = left.above(part);
  }
  std::erase_if(agent.reserved, [](const auto& one) { return one.second == SeenAmounts(); });
  const auto ports = parse_resources("ports:" + agent.ports);
  const bool are_ranges = agent.ports.find_first_not_of("[0123456789-, ]") == std::string::npos;
  if (!ports || ports->empty() || !are_ranges || !agent.ports.starts_with('[')) agent.ports.clear();
}

bool closes_for_all(const placement::Taint& taint) {
  if (taint.effect == placement::Effect::PreferNoSchedule) return false;
  return taint.key == placement::kCordonTaint || taint.key == "node.kubernetes.io/not-ready" ||
         taint.key == "node.kubernetes.io/unreachable" ||
         taint.key == "node-role.kubernetes.io/control-plane" ||
         taint.key == "node-role.kubernetes.io/master";
}

void settle_cordon(SeenAgent& agent, bool all_agents, ClusterSnapshot& snapshot) {
  const bool closed = agent.terms.cordoned || !agent.closed.empty();
  agent.terms.cordoned = closed && !all_agents;
  if (all_agents && (std::erase_if(agent.terms.taints, closes_for_all) > 0 || closed)) {
    snapshot.lose("--all-agents has opened agents that take no new tasks", agent.name,
                  {Errs::Optimistic, 0, 1});
  } else if (!agent.closed.empty()) {
    snapshot.remark("agents that " + agent.closed + " take no new tasks (see --all-agents)",
                    agent.name);
  }
}

// Copies the agent's labels into its attributes, because offer constraints and planning questions
// about domains see only attributes. Also fills in the instance type.
void take_labels(SeenAgent& agent) {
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
  std::vector<SeenAgent> kept;
  for (SeenAgent& agent : snapshot.agents) {
    if (!seen.insert(agent.id).second) {
      snapshot.remark("left out agents that were listed before", agent.name);
      continue;
    }
    round_agent(agent, snapshot);
    if (agent.total == SeenAmounts()) {
      snapshot.lose("left out agents without resources", agent.name, {Errs::Either, 0, 1});
    } else if (agent.closed == kAgentsToCome && !all_agents) {
      snapshot.remark("left out agents that " + agent.closed + " (see --all-agents)", agent.name);
    } else {
      settle_cordon(agent, all_agents, snapshot);
      take_labels(agent);
      kept.push_back(std::move(agent));
      continue;
    }
    gone.insert(agent.id);
  }
  std::sort(kept.begin(), kept.end(), [](const SeenAgent& a, const SeenAgent& b) {
    return std::tie(a.name, a.id) < std::tie(b.name, b.id);
  });
  snapshot.agents = std::move(kept);
  return gone;
}

Result<void> take_domains(ClusterSnapshot& snapshot, const std::vector<std::string>& attributes) {
  const std::set<std::string> asked = properties_in(snapshot.rules);
  std::set<std::string> known;
  for (SeenAgent& agent : snapshot.agents) {
    // The frameworks' constraints refer to the agent's real domain, so keep that domain as labels
    // before replacing it.
    for (std::size_t level = 0; snapshot.system == SeenSystem::Mesos && level < agent.domain.size();
         ++level) {
      const char* const name = level == 0 ? "region" : "zone";
      if (asked.contains(name)) agent.terms.labels.push_back({name, agent.domain[level]});
    }
    if (snapshot.system == SeenSystem::Mesos && !agent.domain.empty() && asked.contains("domain"))
      agent.terms.labels.push_back({"domain", join_texts(agent.domain, "/")});
    agent.domain.clear();
    for (const auto& [name, value] : agent.attributes) known.insert(name);
    for (const std::string& name : attributes) {
      const auto found = agent.attributes.find(name);
      if (found == agent.attributes.end()) {
        snapshot.lose("agents lack an attribute of --domain-from", agent.name,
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
  for (SeenAgent& agent : snapshot.agents) {
    if (snapshot.system == SeenSystem::Kubernetes) {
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
    snapshot.remark("left out attributes that differ on most agents", name);
    gone.insert(name);
  }
  for (SeenAgent& agent : snapshot.agents) {
    std::erase_if(agent.attributes, [&](const auto& one) { return gone.contains(one.first); });
  }
}

// Brings the task's values into the ranges that a task list allows. Returns the reason why the task
// must be left out, or null if it can be kept.
const char* round_task(SeenTask& task) {
  constexpr std::int64_t kTaskCpusMilliMax = 100'000'000;
  constexpr std::uint32_t kTaskCountMax = 1'000'000;
  SeenAmounts& needs = task.needs;
  std::erase_if(needs.others, [](const auto& one) { return one.second == 0; });
  if (task.seconds_left) {
    task.seconds_left = std::clamp<std::int64_t>(*task.seconds_left, 1, kTraceSecondsMax);
  }
  const bool fits = needs.cpus <= kTaskCpusMilliMax && needs.gpus <= kSeenCardsMilliMax &&
                    std::max(needs.mem, needs.disk) <= kSeenMilliMax && task.count <= kTaskCountMax;
  return fits ? nullptr : "left out tasks that are too large for a list of tasks";
}

void simplify_tasks(ClusterSnapshot& snapshot, const std::set<std::string>& gone) {
  std::unordered_set<std::string_view> agents;
  for (const SeenAgent& agent : snapshot.agents) agents.insert(agent.id);
  for (auto& [key, framework] : snapshot.frameworks) {
    std::unordered_set<std::string> seen;
    std::vector<SeenTask> kept;
    seen.reserve(framework.tasks.size());
    kept.reserve(framework.tasks.size());
    for (SeenTask& task : framework.tasks) {
      const char* loss = round_task(task);
      // A simulation runs a task without resources only if the task has rules, so give it a
      // placeholder rule set.
      if (task.rules == 0 && framework.rules == 0 && task.needs == SeenAmounts()) {
        task.rules =
            snapshot.add_rules({.name = "no-resources", .labels = {{"resources", "none"}}});
      }
      if (!task.past && !seen.insert(task.name + ' ' + task.agent).second) {
        snapshot.remark("left out tasks that were listed before", task.name);
        continue;
      }
      if (!task.agent.empty() && !agents.contains(task.agent)) {
        loss = gone.contains(task.agent) ? "left out the tasks of agents that were left out"
                                         : "left out tasks on agents that are not listed";
      }
      loss != nullptr ? snapshot.lose(loss, task.name, {Errs::Either, task.count})
                      : kept.push_back(std::move(task));
    }
    framework.tasks = std::move(kept);
    if (framework.tasks.empty())
      snapshot.remark("left out frameworks without tasks", framework.name);
  }
  std::erase_if(snapshot.frameworks, [](const auto& one) { return one.second.tasks.empty(); });
}

void merge_frameworks(ClusterSnapshot& snapshot) {
  snapshot.lose("merged the frameworks of each role, as there are more than 10000");
  std::map<std::string, SeenFramework> merged;
  for (auto& [key, framework] : snapshot.frameworks) {
    SeenFramework& all = merged[framework.role];
    all.name = all.role = framework.role;
    for (SeenTask& task : framework.tasks) {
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
      snapshot.lose("moved weights into the range from 0.001 to 1048.576", role);
    }
  }
  std::erase_if(snapshot.weights, [](const auto& one) { return one.second == 1000; });
}

void simplify_quotas(ClusterSnapshot& snapshot) {
  std::map<std::string, SeenQuota> kept;
  for (auto& [role, quota] : snapshot.quotas) {
    if (role == kEverybody || quota.empty()) continue;
    if (kept.size() < kQuotaConfigsMax) {
      kept[role] = std::move(quota);
    } else {
      snapshot.lose("left out quotas after the first 1024", role, {Errs::Optimistic});
    }
  }
  snapshot.quotas = std::move(kept);
}

// Records a loss for each role that uses more than its limit. A real cluster keeps running tasks
// when a limit is lowered, but a simulation has to launch those tasks, and the limit prevents that.
void note_exceeded_limits(ClusterSnapshot& snapshot) {
  std::map<std::string_view, SeenAmounts> used;
  for (const auto& [key, framework] : snapshot.frameworks) {
    SeenAmounts sum;
    for (const SeenTask& task : framework.tasks) {
      if (!task.agent.empty()) sum += task.needs;
    }
    for (std::string_view role = framework.role; !role.empty(); role = parent(role)) {
      used[role] += sum;
    }
  }
  for (const auto& [role, quota] : snapshot.quotas) {
    SeenAmounts& sum = used[role];
    if (std::any_of(quota.limits.begin(), quota.limits.end(),
                    [&](const auto& limit) { return sum[limit.first] > limit.second; })) {
      // For Kubernetes, restrict the loss to this role. A pod whose replacement a quota would
      // refuse already has that recorded in its rules.
      const bool of_pods = snapshot.system == SeenSystem::Kubernetes;
      snapshot.lose("roles use more than their limit, so some of their tasks wait in a run", role,
                    {Errs::Optimistic}, of_pods ? LossScope{.roles = {role}} : LossScope());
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
  if (snapshot.system == SeenSystem::Mesos && !snapshot.replays) settle_master_rules(snapshot);
  if (!options.domain_from.empty()) TRY(take_domains(snapshot, options.domain_from));
  unify_single_labels(snapshot);
  simplify_attributes(snapshot);
  add_unlisted_use(snapshot);
  if (snapshot.frameworks.size() > kSeenFrameworksMax) merge_frameworks(snapshot);
  simplify_weights(snapshot);
  simplify_quotas(snapshot);
  note_exceeded_limits(snapshot);
  if (!snapshot.has_task_list) {
    snapshot.lose("no source lists tasks", "", {Errs::Optimistic, 0, snapshot.agents.size()});
  }
  if (snapshot.system == SeenSystem::Mesos && !snapshot.has_role_list) {
    snapshot.lose("left out weights and quotas, as /state has none; add a file with /roles", "",
                  {Errs::Optimistic});
  }
  return {};
}

}  // namespace meseta::planning
