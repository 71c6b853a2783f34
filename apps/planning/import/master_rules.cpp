#include "planning/import/master_rules.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "engine/resources/attributes.hpp"
#include "planning/import/agent_conditions.hpp"
#include "planning/import/master_services.hpp"

namespace meseta::planning {

namespace {

// Records a loss for each agent on which an offer constraint may match differently as a placement
// rule. A master compares only text attributes, and distinguishes an attribute named `zone` from
// the agent's zone. Placement rules do neither.
void note_inexact_constraints(ClusterSnapshot& snapshot) {
  std::set<std::string> compared;
  for (const placement::Rules& set : snapshot.rules) {
    if (is_of_service(set)) continue;  // A service's constraints need no translation.
    each_agent_condition(set, [&](const placement::Condition& condition) {
      if (condition.kind != placement::Condition::Kind::Exists) compared.insert(condition.property);
    });
  }
  for (const SnapshotAgent& agent : snapshot.agents) {
    const auto differs = [&](const auto& attribute) {
      const auto& [name, value] = attribute;
      if (!compared.contains(name)) return false;
      const auto parsed = parse_attributes("a:" + value);
      return (parsed && parsed->list.front().kind != AttributeKind::Text) || name == "hostname" ||
             (!agent.domain.empty() && (name == "zone" || name == "region" || name == "domain"));
    };
    if (std::none_of(agent.attributes.begin(), agent.attributes.end(), differs)) continue;
    snapshot.add_loss(
        "offer constraints compare attributes that are not text, or are named like a domain",
        agent.name, {Errs::Either, 0, 1});
  }
}

// Guesses whether the task uses a persistent volume. The master's pages show only a task's total
// disk and, at best, the volumes that each role uses on an agent.
bool may_have_volume(const SnapshotTask& task, const std::string& role,
                     const SnapshotAgent& agent) {
  return std::ranges::any_of(agent.volumes, [&](const auto& one) {
    return one.second <= task.needs.disk &&
           (role == one.first || role.starts_with(one.first + "/"));
  });
}

}  // namespace

void add_fixed_ports(const std::string& ports, const SnapshotFramework& framework,
                     SnapshotTask& task, ClusterSnapshot& into) {
  // Assume that a framework takes any free port from the agents' default range, which starts at
  // 31000, and asks for lower ports by number.
  constexpr std::uint64_t kAnyPortFirst = 31'000;
  constexpr std::size_t kFixedPortsMax = 16;
  constexpr std::size_t kPortSetsMax = 10'000;
  const auto parsed = parse_ranges(ports);
  if (!parsed) return;
  placement::Rules set = into.rules[framework.rules];
  set.name = framework.name;
  for (const auto& [first, last] : parsed->list()) {
    for (auto port = std::max<std::uint64_t>(first, 1);
         port <= last && port < kAnyPortFirst && set.host_ports.size() < kFixedPortsMax; ++port) {
      set.host_ports.push_back({.number = static_cast<std::uint32_t>(port)});
    }
  }
  if (set.host_ports.empty() || into.rules.size() > kPortSetsMax) {
    return into.add_loss("left out the ports of tasks", task.name, {Errs::Optimistic, 1});
  }
  task.rules = into.add_rules(std::move(set));
  into.add_loss(
      "tasks keep ports below 31000 when they move, but those ports still count as free resources",
      task.name, {Errs::Either, 1});
}

void resolve_master_rules(ClusterSnapshot& snapshot) {
  note_inexact_constraints(snapshot);
  std::unordered_map<std::string_view, const SnapshotAgent*> agents;
  for (const SnapshotAgent& agent : snapshot.agents) agents[agent.id] = &agent;
  std::uint64_t movable = 0;
  for (auto& [key, framework] : snapshot.frameworks) {
    for (SnapshotTask& task : framework.tasks) {
      if (task.agent.empty()) continue;
      const SnapshotAgent& agent = *agents.at(task.agent);
      if (!task.has_volume.value_or(may_have_volume(task, framework.role, agent))) {
        if (!is_of_service(snapshot.rules[task.rules])) ++movable;
        continue;
      }
      if (!task.has_volume) {
        snapshot.add_loss(
            "tasks that may have a persistent volume stay on their agents; GET_STATE shows which "
            "have one",
            task.name, {Errs::Pessimistic, 1});
      }
      placement::Rules set = snapshot.rules[task.rules == 0 ? framework.rules : task.rules];
      set.name = "volume-on-" + agent.name;
      set.volumes.emplace_back().any_of.emplace_back().push_back(
          {"hostname", placement::Condition::Kind::Equals, false, agent.name});
      task.rules = snapshot.add_rules(std::move(set));
    }
  }
  if (movable == 0) return;
  snapshot.add_loss("a master does not know the rules that frameworks use to place their tasks", "",
                    {Errs::Optimistic, movable});
}

}  // namespace meseta::planning
