#include "model/components/scenario_rule_index.hpp"

#include <algorithm>

#include "model/components/workloads.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

bool has_rules(const Scenario& scenario) {
  const auto restricts = [](const AgentClass& agents) {
    return agents.terms.cordoned || agents.terms.tasks_max || !agents.terms.taints.empty();
  };
  return !scenario.rules.empty() || scenario.slurm ||
         std::any_of(scenario.cluster.begin(), scenario.cluster.end(), restricts);
}

placement::Layout layout_of(const Scenario& scenario) {
  placement::Layout layout;
  for (const AgentClass& agents : scenario.cluster) {
    const auto of_class = static_cast<std::uint32_t>(layout.classes.size());
    layout.classes.push_back({agent_info(agents), agents.terms});
    for (std::uint32_t i = 0; i < agents.count; ++i) {
      layout.agents.push_back({agent_name(agents, i), of_class});
    }
  }
  layout.kinds.emplace_back();
  layout.kinds.insert(layout.kinds.end(), scenario.rules.begin(), scenario.rules.end());
  return layout;
}

placement::RuleIndex rule_index_of(placement::Layout layout) {
  return {std::move(layout), std::make_shared<Re2Matchers>()};
}

KindNames::KindNames(const Scenario& scenario) {
  std::uint32_t next = 1;
  for (const placement::Rules& rules : scenario.rules) kinds_.emplace(rules.name, next++);
}

std::uint32_t KindNames::kind(const FrameworkSpec& framework, std::string_view rules) const {
  const auto found = kinds_.find(rules.empty() ? std::string_view(framework.rules) : rules);
  return found == kinds_.end() ? 0 : found->second;
}

}  // namespace meseta
