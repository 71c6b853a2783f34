#include "planning/moves/plan_budgets.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planning/import/service_labels.hpp"

namespace meseta::planning {

namespace {

// Returns the value of the label `name`, or an empty string if the rules lack the label.
std::string label_in_rules(const placement::Rules& rules, const char* name) {
  const auto found = std::ranges::find(rules.labels, name, &placement::Label::name);
  return found == rules.labels.end() ? "" : found->value;
}

// Returns the services that are declared at the time of the state, keyed by name. Services without
// a namespace are left out, because the master does not know their `at_least`.
std::map<std::string, const services::ServiceSpec*> declared_services_of(
    const ClusterState& state) {
  std::map<std::string, const services::ServiceSpec*> all;
  for (const FrameworkSpec& framework : state.scenario.frameworks) {
    for (const services::Change& change : framework.changes) {
      if (change.at > state.at || framework.changes.front().stack.space.empty()) continue;
      for (const services::ServiceSpec& one : change.stack.services) all[one.name] = &one;
    }
  }
  return all;
}

// Appends a budget for each simulated service with an `at_least`. A task cannot have two budgets,
// so tasks that a scenario's budget already protects are skipped.
void add_service_budgets(const ClusterState& state, std::vector<PlanBudget>& budgets) {
  const auto specs = declared_services_of(state);
  if (specs.empty()) return;
  std::set<std::uint32_t> protected_kinds;
  for (const PlanBudget& one : budgets) protected_kinds.insert(one.kinds.begin(), one.kinds.end());
  std::map<std::uint32_t, std::uint32_t> running;  // The number of running tasks of each kind.
  for (const ClusterState::Task& task : state.tasks) {
    const std::uint32_t kind = state.shapes[task.shape].kind;
    if (task.agent != kNowhere && kind > state.scenario.rules.size()) ++running[kind];
  }
  std::map<std::string, std::pair<std::vector<std::uint32_t>, std::uint32_t>> by_service;
  for (const auto& [kind, count] : running) {
    if (protected_kinds.contains(kind)) continue;
    auto& [kinds, instances] = by_service[label_in_rules(state.rules(kind), kServiceLabel)];
    kinds.push_back(kind);
    instances += count;
  }
  for (const auto& [name, spec] : specs) {
    const auto& [kinds, instances] = by_service[name];
    const services::Terms& terms = spec->terms;
    if (terms.at_least == 0 || instances == 0) continue;
    const bool stops_first = terms.update.order == services::UpdateTerms::Order::StopFirst ||
                             terms.everywhere || !spec->task.data.empty();
    const bool surges = instances <= terms.at_least &&
                        plans_start_first(stops_first, spec->task.spread, spec->task.spread_max);
    budgets.push_back(
        {name, kinds, instances - std::min(instances, terms.at_least), true, surges ? 1U : 0U});
  }
}

}  // namespace

std::vector<PlanBudget> plan_budgets(const ClusterState& state,
                                     const placement::RuleIndex& rule_index) {
  std::vector<PlanBudget> budgets;
  for (const placement::Budget& one : state.scenario.budgets) {
    const auto& kinds = rule_index.kinds_of(one.tasks);
    const std::string order =
        kinds.empty() ? "" : label_in_rules(state.rules(kinds.front()), kOrderLabel);
    budgets.push_back({one.name,
                       {kinds.begin(), kinds.end()},
                       one.unavailable_max,
                       !order.empty(),
                       one.unavailable_max == 0 && order == kStartFirst ? 1U : 0U});
  }
  add_service_budgets(state, budgets);
  return budgets;
}

}  // namespace meseta::planning
