#include "planning/search/survival.hpp"

#include <algorithm>
#include <map>

#include "engine/base/try.hpp"
#include "planning/search/tight_packing.hpp"

namespace meseta::planning {

namespace {

constexpr std::int64_t kExcuseSteps = 5'000'000;
// The maximum number of shapes that get a detailed explanation. It is limited because each
// explanation examines all agents.
constexpr std::size_t kExplainedShapesMax = 200;

// Places the tasks with the heuristic packing, and then with an exhaustive search if that is
// affordable. Returns the tasks that remain unplaced.
std::vector<std::uint32_t> place_somehow(Arrangement& cluster, const Reach& reach,
                                         const std::vector<std::uint32_t>& tasks,
                                         const std::vector<bool>& marked,
                                         Exhaustion::Proof& proof) {
  const Arrangement::Mark mark = cluster.mark();
  const Moves moves = pack_tightly(cluster, reach, tasks);
  if (moves.unplaced == 0 || tasks.size() > Exhaustion::kTasksMax || proof.effort.spent()) {
    return unplaced_tasks(moves);
  }
  cluster.roll_back(mark);
  if (Exhaustion(cluster, marked, proof).place(tasks, 0, [](const auto&) { return true; }))
    return {};
  return unplaced_tasks(pack_tightly(cluster, reach, tasks));
}

bool lacks_only_room(const Arrangement& cluster, const Reach& reach, std::uint32_t shape) {
  return std::ranges::any_of(reach.agents_of(shape), [&](std::uint32_t agent) {
    if (cluster.gone(agent)) return false;
    const auto violation = cluster.violation(shape, agent);
    return !violation || violation->rule == placement::Rule::TasksMax;
  });
}

}  // namespace

Result<DomainRule> DomainRule::read(const Scenario& scenario,
                                    const std::optional<std::string>& kind,
                                    bool with_empty_classes) {
  if (kind == "none") return DomainRule{};
  // Compute the failure domains of a cluster with two agents per class. If the two agents end up in
  // one domain, the agents of that class fail together.
  Scenario pairs;
  pairs.cluster = scenario.cluster;
  std::vector<std::size_t> classes;
  for (std::size_t i = 0; i < pairs.cluster.size(); ++i) {
    AgentClass& agents = pairs.cluster[i];
    agents.count = agents.count > 0 || (with_empty_classes && agents.count_max != 0U) ? 2 : 0;
    agents.agent_names.clear();
    classes.insert(classes.end(), agents.count, i);
  }
  const auto domains = failure_domains(pairs, kind);
  TRY(domains);
  DomainRule rule{domains->kind, domains->noun, std::vector<std::string>(pairs.cluster.size())};
  for (const FailureDomains::Domain& domain : domains->list) {
    if (domain.agents.size() == 1) continue;
    for (const std::uint32_t agent : domain.agents) rule.of_class[classes[agent]] = domain.name;
  }
  return rule;
}

Survival::Survival(const ClusterState& state, const DomainRule& rule)
    : noun(rule.noun), shared_domain(state.agents.size(), kNowhere) {
  for (const ClusterState::Task& task : state.tasks) {
    excused.push_back(!state.rules(state.shapes[task.shape].kind).replaced);
  }
  std::map<std::string, std::uint32_t> known;
  for (std::uint32_t agent = 0; !rule.of_class.empty() && agent < state.agents.size(); ++agent) {
    const std::string& name = rule.of_class[state.agents[agent].of_class];
    if (name.empty()) {
      domains.push_back({state.agents[agent].name, {agent}});
      continue;
    }
    const auto [found, added] = known.try_emplace(name, static_cast<std::uint32_t>(domains.size()));
    if (added) domains.push_back({name, {}});
    domains[found->second].agents.push_back(agent);
    shared_domain[agent] = found->second;
  }
}

std::vector<std::uint32_t> Survival::strike(Arrangement& cluster, std::uint32_t domain) const {
  std::vector<std::uint32_t> tasks;
  for (const std::uint32_t agent : domains[domain].agents) {
    if (cluster.gone(agent)) continue;
    for (const std::uint32_t task : cluster.tasks_on(agent)) {
      if (!cluster.rules_of(task).every_agent && !excused[task]) tasks.push_back(task);
    }
    cluster.remove(agent);
  }
  return tasks;
}

std::string Survival::after(std::uint32_t domain) const {
  return "after the loss of " + noun + " " + domains[domain].name;
}

bool Survival::holds_somehow(Arrangement& cluster, Exhaustion::Proof& proof) const {
  const Arrangement::Mark mark = cluster.mark();
  for (std::uint32_t domain = 0; domain < domains.size(); ++domain) {
    const std::vector<std::uint32_t> tasks = strike(cluster, domain);
    proof.effort.spend(1 + 2 * (cluster.mark() - mark));
    bool placed = tasks.empty();
    if (tasks.size() > Exhaustion::kTasksMax) {
      placed = place(cluster, tasks).unplaced == 0;
      proof.effort.spend(30 * tasks.size());
      if (!placed) proof.gaps = true;
    } else if (!placed) {
      placed =
          Exhaustion(cluster, excused, proof).place(tasks, 0, [](const auto&) { return true; });
    }
    cluster.roll_back(mark);
    if (!placed) return false;
  }
  return true;
}

std::vector<ExposedTask> Survival::excuse(Arrangement& cluster, const Reach& reach,
                                          bool rules_only) {
  std::vector<ExposedTask> exposed;
  Exhaustion::Proof proof{{kExcuseSteps}};
  std::size_t explained = 0;
  const Arrangement::Mark mark = cluster.mark();
  const auto is_gone = [&](std::uint32_t agent) { return cluster.gone(agent); };
  for (std::uint32_t domain = 0; domain < domains.size(); ++domain) {
    std::vector<std::uint32_t> tasks;
    // For each Reach group, whether all its agents are gone after this loss.
    std::map<std::uint32_t, bool> confined;
    for (const std::uint32_t task : strike(cluster, domain)) {
      const std::uint32_t shape = cluster.shape_of(task);
      const auto [found, added] = confined.try_emplace(reach.group_of[shape]);
      if (added) found->second = std::ranges::all_of(reach.agents_of(shape), is_gone);
      if (found->second) {
        exposed.push_back({task, domains[domain].name,
                           cluster.rules_of(task).volumes.empty()
                               ? "no agent elsewhere suits it"
                               : "no agent elsewhere suits it and its volume"});
      } else {
        tasks.push_back(task);
      }
    }
    // For each shape, the reason why it cannot be placed. An empty reason means that its tasks are
    // not excused.
    std::map<std::uint32_t, std::string> reasons;
    for (const std::uint32_t task : place_somehow(cluster, reach, tasks, excused, proof)) {
      const auto [why, added] = reasons.try_emplace(cluster.shape_of(task));
      if (added) {
        const bool room = lacks_only_room(cluster, reach, why->first);
        if (room && rules_only) continue;
        why->second = room ? "too little room" : "placement rules";
        if (++explained <= kExplainedShapesMax) why->second = why_no_place(cluster, task);
      }
      if (!why->second.empty()) exposed.push_back({task, domains[domain].name, why->second});
    }
    cluster.roll_back(mark);
  }
  for (const ExposedTask& one : exposed) excused[one.task] = true;
  return exposed;
}

std::uint64_t Survival::held_back(Arrangement& cluster) const {
  const auto spreads = [&](std::uint32_t task) {
    const placement::Rules& rules = cluster.rules_of(task);
    return !rules.every_agent && !excused[task] &&
           std::ranges::any_of(rules.spread, [](const auto& rule) { return rule.skew_max > 0; });
  };
  std::uint64_t most = 0;
  const Arrangement::Mark mark = cluster.mark();
  for (const FailureDomains::Domain& domain : domains) {
    std::vector<std::uint32_t> tasks;
    for (const std::uint32_t agent : domain.agents) {
      if (cluster.gone(agent)) continue;
      std::ranges::copy_if(cluster.tasks_on(agent), std::back_inserter(tasks), spreads);
      cluster.clear(agent);
    }
    most = std::max(most, place(cluster, tasks, {.tolerated = tasks.size()}).unplaced);
    cluster.roll_back(mark);
  }
  return most;
}

std::string task_words(const ClusterState& state, std::uint32_t task) {
  std::uint32_t index = state.tasks[task].framework;
  for (const FrameworkSpec& spec : state.scenario.frameworks) {
    if (index < spec.count) return state.tasks[task].name + " of " + framework_name(spec, index);
    index -= spec.count;
  }
  return state.tasks[task].name;
}

std::string why_no_place(Arrangement& cluster, std::uint32_t task) {
  const std::vector<ObstacleCount> obstacles = obstacles_to(cluster, cluster.shape_of(task));
  return obstacles.empty() ? "no agent is left" : obstacles_text(obstacles);
}

}  // namespace meseta::planning
