#include "planning/search/eligible_agents.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <unordered_map>

#include "engine/demand/copy.hpp"

namespace meseta::planning {

namespace {

// LargeEnough finds, for each shape of task, the agent classes that are large enough for it.
// `of_shape[shape]` is an index into `sets`, and each set has one flag per class.
struct LargeEnough {
  explicit LargeEnough(const ClusterState& state) {
    std::map<Resources, std::vector<std::uint32_t>> classes;
    std::vector<bool> seen(state.scenario.cluster.size());
    for (const ClusterState::Host& host : state.agents) {
      if (!seen[host.of_class]) classes[host.total].push_back(host.of_class);
      seen[host.of_class] = true;
    }
    std::map<std::pair<std::uint32_t, Resources>, std::size_t> by_needs;
    std::unordered_map<std::vector<bool>, std::size_t> known;
    for (const ClusterState::Shape& shape : state.shapes) {
      const auto [found, added] = by_needs.try_emplace({shape.needs.cards, shape.needs.resources});
      if (added) {
        const DemandShape needs{.resources = shape.needs.resources, .cards = shape.needs.cards};
        std::vector<bool> set(seen.size());
        for (const auto& [total, equal] : classes) {
          if (!needs.resources.empty() && !copy_of(needs, total, 0)) continue;
          for (const std::uint32_t of_class : equal) set[of_class] = true;
        }
        found->second = known.try_emplace(set, sets.size()).first->second;
        if (found->second == sets.size()) sets.push_back(std::move(set));
      }
      of_shape.push_back(found->second);
    }
  }

  std::vector<std::vector<bool>> sets;
  std::vector<std::size_t> of_shape;
};

void measure_groups(const ClusterState& state, std::vector<EligibleAgents::Group>& groups) {
  double cpus = 1;
  double mem = 1;
  for (const ClusterState::Task& task : state.tasks) {
    cpus += static_cast<double>(state.shapes[task.shape].needs.resources.cpus().milli);
    mem += static_cast<double>(state.shapes[task.shape].needs.resources.mem().milli);
  }
  for (EligibleAgents::Group& group : groups) {
    for (const std::uint32_t agent : group.agents) {
      group.cpus += static_cast<double>(state.agents[agent].total.cpus().milli) /
                    static_cast<double>(group.agents.size());
    }
    group.mem = group.cpus * mem / cpus;
  }
}

}  // namespace

EligibleAgents::EligibleAgents(const Arrangement& cluster) {
  const ClusterState& state = cluster.state();
  const placement::RuleIndex& rule_index = cluster.rule_index();
  const auto is_cordoned = [&](std::uint32_t agent) {
    return rule_index.standing(agent) == placement::Standing::Cordoned;
  };
  std::uint32_t cordoned = 0;
  while (cordoned < state.agents.size() && !is_cordoned(cordoned)) ++cordoned;

  const LargeEnough large(state);
  std::map<std::tuple<std::uint32_t, bool, std::uint32_t, std::size_t, std::vector<std::string>>,
           std::uint32_t>
      by_terms;
  std::unordered_map<Selection, std::uint32_t> known;
  for (const ClusterState::Shape& shape : state.shapes) {
    const std::size_t size = large.of_shape[group_of.size()];
    const bool minds_cordon =
        cordoned < state.agents.size() && rule_index.violation(shape.kind, cordoned) ==
                                              placement::RuleViolation{placement::Rule::Cordoned};
    const std::uint32_t tenant =
        state.tenants[shape.tenant].excluded.empty() ? kNowhere : shape.tenant;
    const auto [found, added] = by_terms.try_emplace(
        {rule_index.filter_of(shape.kind), minds_cordon, tenant, size, shape.models});
    if (added) {
      Group group{Selection(state.agents.size()), {}};
      for (std::uint32_t agent = 0; agent < state.agents.size(); ++agent) {
        group.has[agent] = cluster.is_open(agent) &&
                           large.sets[size][state.agents[agent].of_class] &&
                           !(minds_cordon && is_cordoned(agent)) && state.suits(shape, agent) &&
                           !rule_index.static_violation(shape.kind, agent);
        if (group.has[agent]) group.agents.push_back(agent);
      }
      found->second =
          known.try_emplace(group.has, static_cast<std::uint32_t>(groups.size())).first->second;
      if (found->second == groups.size()) groups.push_back(std::move(group));
    }
    group_of.push_back(found->second);
  }
  measure_groups(state, groups);
}

}  // namespace meseta::planning
