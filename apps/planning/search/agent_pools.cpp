#include "planning/search/agent_pools.hpp"

#include <boost/pending/disjoint_sets.hpp>

namespace meseta::planning {

AgentPools::AgentPools(const Arrangement& cluster, const EligibleAgents& reach) {
  const ClusterState& state = cluster.state();
  const placement::RuleIndex& rules = cluster.rule_index();
  boost::disjoint_sets_with_storage<> pools(state.agents.size());
  // Merges the pools of `agent` and `first`. `first` is the first agent seen for some rule counter
  // or group of agents, and is set here if it is still kNowhere.
  const auto connect = [&](std::uint32_t& first, std::uint32_t agent) {
    if (first == kNowhere) first = agent;
    pools.union_set(std::size_t{first}, std::size_t{agent});
  };
  std::vector<std::uint32_t> of_tally(rules.tallies(), kNowhere);
  std::vector<std::uint32_t> of_group(reach.groups.size(), kNowhere);
  bool counts_places = false;
  for (std::uint32_t task = 0; task < state.tasks.size(); ++task) {
    const std::uint32_t agent = cluster.agent_of(task);
    if (agent == kNowhere) continue;
    const std::uint32_t shape = cluster.shape_of(task);
    for (const std::uint32_t tally : rules.tallies_of(state.shapes[shape].kind))
      connect(of_tally[tally], agent);
    if (cluster.rules_of(task).every_agent) continue;
    connect(of_group[reach.group_of[shape]], agent);
    for (const placement::SpreadRule& spread : cluster.rules_of(task).spread)
      counts_places = counts_places || spread.places_min > 1;
  }
  for (std::size_t group = 0; group < of_group.size(); ++group) {
    if (of_group[group] == kNowhere) continue;
    for (const std::uint32_t agent : reach.groups[group].agents) connect(of_group[group], agent);
  }
  // A spread rule with `places_min` also counts domains in which its tasks cannot run. If any task
  // has such a rule, all agents form a single pool.
  for (std::size_t agent = 0; agent < state.agents.size(); ++agent)
    of_agent.push_back(counts_places ? 0 : static_cast<std::uint32_t>(pools.find_set(agent)));
}

std::vector<bool> AgentPools::reduced_by(const Selection& chosen) const {
  std::vector<bool> reduced(of_agent.size());
  for (std::size_t agent = 0; agent < of_agent.size(); ++agent) {
    if (!chosen[agent]) reduced[of_agent[agent]] = true;
  }
  return reduced;
}

}  // namespace meseta::planning
