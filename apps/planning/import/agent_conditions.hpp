// These functions visit the parts of placement rules that refer to the properties of agents.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "placement/rules.hpp"

namespace meseta::planning {

template <class Set, class Visit>
void each_agent_condition(Set& set, const Visit& visit) {
  const auto of_all = [&](auto& selectors) {
    for (auto& selector : selectors) {
      for (auto& condition : selector) visit(condition);
    }
  };
  for (auto& condition : set.constraints) visit(condition);
  of_all(set.any_of);
  for (auto& volume : set.volumes) of_all(volume.any_of);
  for (auto& preferred : set.prefers.agents) {
    for (auto& condition : preferred.all) visit(condition);
  }
}

// Calls `visit` for each affinity, anti-affinity and spread rule in `set`, whether required or
// preferred. All of these rules have the fields `tasks` and `per`.
template <class Set, class Visit>
void each_place_rule(Set& set, const Visit& visit) {
  for (auto& rule : set.affinity) visit(rule);
  for (auto& rule : set.anti_affinity) visit(rule);
  for (auto& rule : set.spread) visit(rule);
  for (auto& rule : set.prefers.neighbours) visit(rule);
  for (auto& rule : set.prefers.spread) visit(rule);
}

[[nodiscard]] inline std::set<std::string> properties_in(
    const std::vector<placement::Rules>& sets) {
  std::set<std::string> names;
  for (const placement::Rules& set : sets) {
    each_agent_condition(set, [&](const auto& condition) { names.insert(condition.property); });
    each_place_rule(set, [&](const auto& rule) { names.insert(rule.per); });
  }
  return names;
}

}  // namespace meseta::planning
