#include "planning/search/domain_loss_check.hpp"

#include <algorithm>
#include <map>

#include "engine/base/try.hpp"
#include "planning/search/tight_packing.hpp"

namespace meseta::planning {

namespace {

constexpr std::int64_t kExemptionSteps = 5'000'000;
// The maximum number of shapes that get a detailed explanation. It is limited because each
// explanation examines all agents.
constexpr std::size_t kExplainedShapesMax = 200;

// Places the tasks with the heuristic packing, and then with an exhaustive search if that is
// affordable. Returns the tasks that remain unplaced.
std::vector<std::uint32_t> place_with_fallback(Arrangement& cluster, const EligibleAgents& reach,
                                               const std::vector<std::uint32_t>& tasks,
                                               const std::vector<bool>& marked,
                                               ExhaustiveSearch::Proof& proof) {
  const Arrangement::Mark mark = cluster.mark();
  const Moves moves = pack_tightly(cluster, reach, tasks);
  if (moves.unplaced == 0 || tasks.size() > ExhaustiveSearch::kTasksMax || proof.effort.spent()) {
    return unplaced_tasks(moves);
  }
  cluster.roll_back(mark);
  if (ExhaustiveSearch(cluster, marked, proof).place(tasks, 0, [](const auto&) { return true; }))
    return {};
  return unplaced_tasks(pack_tightly(cluster, reach, tasks));
}

bool lacks_only_capacity(const Arrangement& cluster, const EligibleAgents& reach,
                         std::uint32_t shape) {
  return std::ranges::any_of(reach.agents_of(shape), [&](std::uint32_t agent) {
    if (cluster.is_gone(agent)) return false;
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

DomainLossCheck::DomainLossCheck(const ClusterState& state, const DomainRule& rule)
    : noun(rule.noun), shared_domain(state.agents.size(), kNowhere) {
  for (const ClusterState::Task& task : state.tasks) {
    exempt.push_back(!state.rules(state.shapes[task.shape].kind).replaced);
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

std::vector<std::uint32_t> DomainLossCheck::fail_domain(Arrangement& cluster,
                                                        std::uint32_t domain) const {
  std::vector<std::uint32_t> tasks;
  for (const std::uint32_t agent : domains[domain].agents) {
    if (cluster.is_gone(agent)) continue;
    for (const std::uint32_t task : cluster.tasks_on(agent)) {
      if (!cluster.rules_of(task).every_agent && !exempt[task]) tasks.push_back(task);
    }
    cluster.remove(agent);
  }
  return tasks;
}

std::string DomainLossCheck::after_loss_text(std::uint32_t domain) const {
  return "after the loss of " + noun + " " + domains[domain].name;
}

bool DomainLossCheck::survives_all_losses(Arrangement& cluster,
                                          ExhaustiveSearch::Proof& proof) const {
  const Arrangement::Mark mark = cluster.mark();
  for (std::uint32_t domain = 0; domain < domains.size(); ++domain) {
    const std::vector<std::uint32_t> tasks = fail_domain(cluster, domain);
    proof.effort.spend(1 + 2 * (cluster.mark() - mark));
    bool placed = tasks.empty();
    if (tasks.size() > ExhaustiveSearch::kTasksMax) {
      placed = place(cluster, tasks).unplaced == 0;
      proof.effort.spend(30 * tasks.size());
      if (!placed) proof.incomplete = true;
    } else if (!placed) {
      placed = ExhaustiveSearch(cluster, exempt, proof).place(tasks, 0, [](const auto&) {
        return true;
      });
    }
    cluster.roll_back(mark);
    if (!placed) return false;
  }
  return true;
}

std::vector<ExposedTask> DomainLossCheck::exempt_unplaceable(Arrangement& cluster,
                                                             const EligibleAgents& reach,
                                                             bool rules_only) {
  std::vector<ExposedTask> exposed;
  ExhaustiveSearch::Proof proof{{kExemptionSteps}};
  std::size_t explained = 0;
  const Arrangement::Mark mark = cluster.mark();
  const auto is_gone = [&](std::uint32_t agent) { return cluster.is_gone(agent); };
  for (std::uint32_t domain = 0; domain < domains.size(); ++domain) {
    std::vector<std::uint32_t> tasks;
    // For each EligibleAgents group, whether all its agents are gone after this loss.
    std::map<std::uint32_t, bool> confined;
    for (const std::uint32_t task : fail_domain(cluster, domain)) {
      const std::uint32_t shape = cluster.shape_of(task);
      const auto [found, added] = confined.try_emplace(reach.group_of[shape]);
      if (added) found->second = std::ranges::all_of(reach.agents_of(shape), is_gone);
      if (found->second) {
        exposed.push_back({task, domains[domain].name,
                           cluster.rules_of(task).volumes.empty()
                               ? "no agent elsewhere is suitable for it"
                               : "no agent elsewhere is suitable for both it and its volume"});
      } else {
        tasks.push_back(task);
      }
    }
    // For each shape, the reason why it cannot be placed. An empty reason means that its tasks are
    // not excused.
    std::map<std::uint32_t, std::string> reasons;
    for (const std::uint32_t task : place_with_fallback(cluster, reach, tasks, exempt, proof)) {
      const auto [why, added] = reasons.try_emplace(cluster.shape_of(task));
      if (added) {
        const bool only_capacity = lacks_only_capacity(cluster, reach, why->first);
        if (only_capacity && rules_only) continue;
        why->second = only_capacity ? "too little free capacity" : "placement rules";
        if (++explained <= kExplainedShapesMax) why->second = unplaced_reason(cluster, task);
      }
      if (!why->second.empty()) exposed.push_back({task, domains[domain].name, why->second});
    }
    cluster.roll_back(mark);
  }
  for (const ExposedTask& one : exposed) exempt[one.task] = true;
  return exposed;
}

std::uint64_t DomainLossCheck::held_back(Arrangement& cluster) const {
  const auto spreads = [&](std::uint32_t task) {
    const placement::Rules& rules = cluster.rules_of(task);
    return !rules.every_agent && !exempt[task] &&
           std::ranges::any_of(rules.spread, [](const auto& rule) { return rule.skew_max > 0; });
  };
  std::uint64_t most = 0;
  const Arrangement::Mark mark = cluster.mark();
  for (const FailureDomains::Domain& domain : domains) {
    std::vector<std::uint32_t> tasks;
    for (const std::uint32_t agent : domain.agents) {
      if (cluster.is_gone(agent)) continue;
      std::ranges::copy_if(cluster.tasks_on(agent), std::back_inserter(tasks), spreads);
      cluster.clear(agent);
    }
    most = std::max(most, place(cluster, tasks, {.unplaced_max = tasks.size()}).unplaced);
    cluster.roll_back(mark);
  }
  return most;
}

std::string task_label(const ClusterState& state, std::uint32_t task) {
  std::uint32_t index = state.tasks[task].framework;
  for (const FrameworkSpec& spec : state.scenario.frameworks) {
    if (index < spec.count) return state.tasks[task].name + " of " + framework_name(spec, index);
    index -= spec.count;
  }
  return state.tasks[task].name;
}

std::string unplaced_reason(Arrangement& cluster, std::uint32_t task) {
  const std::vector<UnfitCount> reasons = count_unfit(cluster, cluster.shape_of(task));
  return reasons.empty() ? "no agent is left" : unfit_text(reasons);
}

}  // namespace meseta::planning
