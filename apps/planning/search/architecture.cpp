#include "planning/search/architecture.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

constexpr std::string_view kArchitectureLabel = "kubernetes.io/arch";

bool names_architecture(const placement::Selector& selector) {
  return std::ranges::any_of(selector, [](const placement::Condition& one) {
    return one.property.ends_with(kArchitectureLabel);
  });
}

}  // namespace

void avoid_architectures(placement::Rules& rules, const Architectures& avoided) {
  if (avoided.empty() || rules.every_agent || names_architecture(rules.constraints) ||
      std::ranges::any_of(rules.any_of, names_architecture))
    return;
  rules.constraints.push_back({std::string(kArchitectureLabel), placement::Condition::Kind::In,
                               true, join_texts(avoided, ",")});
}

std::optional<Architectures> pin_architectures(Scenario& scenario) {
  std::set<std::string> offered;
  std::map<std::string_view, std::string> of_agent;
  for (const AgentClass& agents : scenario.cluster) {
    const auto label =
        std::ranges::find(agents.terms.labels, kArchitectureLabel, &placement::Label::name);
    if (label == agents.terms.labels.end()) continue;
    offered.insert(label->value);
    for (const std::string& name : agents.agent_names) of_agent[name] = label->value;
  }
  if (offered.size() < 2) return std::nullopt;
  std::map<std::string, std::set<std::string>> of_rules;
  for (const TraceSpec& trace : scenario.traces) {
    for (const TraceJob& job : trace.jobs) {
      if (const auto found = of_agent.find(job.agent); found != of_agent.end())
        of_rules[job.rules].insert(found->second);
    }
  }
  std::set<std::string> used;
  for (const placement::Rules& rules : scenario.rules) {
    if (!rules.every_agent) used.insert(of_rules[rules.name].begin(), of_rules[rules.name].end());
  }
  if (used.empty()) return std::nullopt;
  const auto others = [&](const std::set<std::string>& own) {
    Architectures rest;
    std::ranges::set_difference(offered, own, std::back_inserter(rest));
    return rest;
  };
  for (placement::Rules& rules : scenario.rules) {
    const std::set<std::string>& own = of_rules[rules.name];
    avoid_architectures(rules, others(own.empty() ? used : own));
  }
  return others(used);
}

void allow_new_architectures(Scenario& scenario) {
  for (AgentClass& agents : scenario.cluster) {
    if (agents.count > 0) continue;
    std::erase_if(agents.terms.taints,
                  [](const placement::Taint& taint) { return taint.key == kArchitectureLabel; });
  }
}

}  // namespace meseta::planning
