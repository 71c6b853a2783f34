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
#include "text/known_names.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kSeenFrameworksMax = 10'000;
constexpr std::int64_t kSeenCardsMilliMax = std::int64_t{Cards::kCountMax} * 1000;

std::int64_t whole_below(std::int64_t milli) { return milli / 1000 * 1000; }
std::int64_t whole_above(std::int64_t milli) { return whole_below(milli + 999); }

// The part of `wanted` that `most` has, in whole MiB and whole cards.
SeenAmounts agent_amounts(const SeenAmounts& wanted, const SeenAmounts& most) {
  return {std::min(wanted.cpus, most.cpus), whole_below(std::min(wanted.mem, most.mem)),
          whole_below(std::min(wanted.disk, most.disk)),
          whole_below(std::min(wanted.gpus, most.gpus))};
}

void round_agent(SeenAgent& agent, ClusterSnapshot& snapshot) {
  if (agent.total.gpus > kSeenCardsMilliMax) {
    snapshot.lose("kept only 1024 GPUs of agents with more", agent.name);
  }
  agent.total =
      agent_amounts(agent.total, {kSeenMilliMax, kSeenMilliMax, kSeenMilliMax, kSeenCardsMilliMax});
  if (agent.total.gpus == 0) agent.gpu_model.clear();
  SeenAmounts left = agent.total;
  for (auto& [role, part] : agent.reserved) {
    part = role == kEverybody ? SeenAmounts() : agent_amounts(part, left);
    left += {-part.cpus, -part.mem, -part.disk, -part.gpus};
  }
  std::erase_if(agent.reserved, [](const auto& one) { return one.second == SeenAmounts(); });
  const auto ports = parse_resources("ports:" + agent.ports);
  const bool are_ranges = agent.ports.find_first_not_of("[0123456789-, ]") == std::string::npos;
  if (!ports || ports->empty() || !are_ranges || !agent.ports.starts_with('[')) agent.ports.clear();
}

// Returns the ids of the agents that were left out.
std::set<std::string> simplify_agents(ClusterSnapshot& snapshot, bool all_agents) {
  std::set<std::string> seen;
  std::set<std::string> gone;
  std::vector<SeenAgent> kept;
  for (SeenAgent& agent : snapshot.agents) {
    if (!seen.insert(agent.id).second) {
      snapshot.lose("left out agents that were listed before", agent.name);
      continue;
    }
    round_agent(agent, snapshot);
    if (agent.total == SeenAmounts()) {
      snapshot.lose("left out agents without resources", agent.name);
    } else if (!agent.closed.empty() && !all_agents) {
      snapshot.lose("left out agents that " + agent.closed + " (see --all-agents)", agent.name);
    } else {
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
  std::set<std::string> known;
  for (SeenAgent& agent : snapshot.agents) {
    agent.domain.clear();
    for (const auto& [name, value] : agent.attributes) known.insert(name);
    for (const std::string& name : attributes) {
      const auto found = agent.attributes.find(name);
      if (found == agent.attributes.end()) {
        snapshot.lose("agents lack an attribute of --domain-from", agent.name);
        break;
      }
      agent.domain.push_back(found->second);
    }
  }
  for (const std::string& name : attributes) {
    if (known.contains(name)) continue;
    return refuse("--domain-from: no agent has the attribute " + meseta::quoted(name) +
                  known_names(name, {known.begin(), known.end()}, "agents with attributes"));
  }
  return {};
}

// Labels that Kubernetes and its add-ons put on all nodes, and that say nothing new.
bool is_routine_label(const std::string& name) {
  return name == "kubernetes.io/hostname" ||
         name.find("beta.kubernetes.io/") != std::string::npos ||
         name.starts_with("topology.kubernetes.io/") ||
         name.starts_with("feature.node.kubernetes.io/") || name.starts_with("nvidia.com/");
}

// An attribute such as a serial number would give each agent a class of its own.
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
  std::set<std::string> gone;
  for (const auto& [name, use] : uses) {
    if (use.second.size() <= std::max(kValuesKept, use.first / 2)) continue;
    snapshot.lose("left out attributes that differ on most agents", name);
    gone.insert(name);
  }
  for (SeenAgent& agent : snapshot.agents) {
    std::erase_if(agent.attributes, [&](const auto& one) { return gone.contains(one.first); });
  }
}

// Why the task is left out, or null.
const char* round_task(SeenTask& task) {
  constexpr std::int64_t kTaskCpusMilliMax = 100'000'000;
  constexpr std::uint32_t kTaskCountMax = 1'000'000;
  SeenAmounts& needs = task.needs;
  needs.mem = whole_above(needs.mem);
  needs.disk = whole_above(needs.disk);
  if (task.seconds_left) {
    task.seconds_left = std::clamp<std::int64_t>(*task.seconds_left, 1, kTraceSecondsMax);
  }
  if (needs == SeenAmounts()) return "left out tasks that request no resources";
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
    for (SeenTask& task : framework.tasks) {
      const auto model = snapshot.gpu_models.find(task.gpu_model);
      if (model != snapshot.gpu_models.end()) task.gpu_model = model->second;
      const char* loss = round_task(task);
      if (!seen.insert(task.name + ' ' + task.agent).second) {
        loss = "left out tasks that were listed before";
      } else if (!task.agent.empty() && !agents.contains(task.agent)) {
        loss = gone.contains(task.agent) ? "left out the tasks of agents that were left out"
                                         : "left out tasks on agents that are not listed";
      }
      loss != nullptr ? snapshot.lose(loss, task.name) : kept.push_back(std::move(task));
    }
    framework.tasks = std::move(kept);
    if (framework.tasks.empty()) snapshot.lose("left out frameworks without tasks", framework.name);
  }
  std::erase_if(snapshot.frameworks, [](const auto& one) { return one.second.tasks.empty(); });
}

void merge_frameworks(ClusterSnapshot& snapshot) {
  snapshot.lose("merged the frameworks of each role, as there are more than 10000");
  std::map<std::string, SeenFramework> merged;
  for (auto& [key, framework] : snapshot.frameworks) {
    SeenFramework& all = merged[framework.role];
    all.name = all.role = framework.role;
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
      snapshot.lose("left out quotas after the first 1024", role);
    }
  }
  snapshot.quotas = std::move(kept);
}

// A real cluster keeps its tasks when a limit is lowered. A run has to launch them.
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
                    [&](const auto& limit) { return *sum.find(limit.first) > limit.second; })) {
      snapshot.lose("roles use more than their limit, so some of their tasks wait in a run", role);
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
    return refuse("no agent has resources and takes new tasks; expected one, or --all-agents");
  }
  if (!options.domain_from.empty()) TRY(take_domains(snapshot, options.domain_from));
  simplify_attributes(snapshot);
  simplify_tasks(snapshot, gone);
  if (snapshot.frameworks.size() > kSeenFrameworksMax) merge_frameworks(snapshot);
  simplify_weights(snapshot);
  simplify_quotas(snapshot);
  note_exceeded_limits(snapshot);
  if (!snapshot.has_task_list) snapshot.lose("no source lists tasks, so the cluster is empty");
  if (snapshot.system == SeenSystem::Mesos && !snapshot.has_role_list) {
    snapshot.lose("left out weights and quotas, as /state has none; add a file with /roles");
  }
  return {};
}

}  // namespace meseta::cli
