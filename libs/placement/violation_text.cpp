// Implements the functions that describe a violated placement rule as text.
#include <array>

#include "placement/rule_tables.hpp"
#include "placement/rule_text.hpp"

namespace meseta::placement {

namespace {

std::string describe_any(const std::vector<Selector>& alternatives) {
  std::string text;
  for (const Selector& one : alternatives) text += (text.empty() ? "" : ", or ") + describe(one);
  return text;
}

std::string describe_tasks(const Selector& tasks, const std::string& per) {
  return (tasks.empty() ? "all tasks" : "tasks with " + describe(tasks)) + " per " + per;
}

}  // namespace

std::string_view name_of(Rule rule) {
  constexpr std::array<std::string_view, 11> kNames{
      "gone",      "cordoned",  "taint",         "constraint",           "volume",
      "tasks-max", "host-port", "anti-affinity", "others-anti-affinity", "spread",
      "affinity"};
  return kNames[static_cast<std::size_t>(rule)];
}

std::string RuleIndex::explain(RuleViolation violation, std::uint32_t kind,
                               std::uint32_t agent) const {
  const Rules& rules = layout().kinds[kind];
  const AgentProperties& properties = layout().classes[layout().agents[agent].class_index].terms;
  const auto neighbours = [](const Neighbours& one) { return describe_tasks(one.tasks, one.per); };
  switch (violation.rule) {
    case Rule::Gone:
    case Rule::Cordoned:
      break;
    case Rule::Taint:
      return "taint " + to_string(properties.taints[violation.item]);
    case Rule::Constraint:
      return "constraint " + (violation.item < rules.constraints.size()
                                  ? to_string(rules.constraints[violation.item])
                                  : describe_any(rules.any_of));
    case Rule::Volume:
      return "the volume requires " + describe_any(rules.volumes[violation.item].any_of);
    case Rule::TasksMax:
      return "at most " + std::to_string(properties.tasks_max.value_or(0)) + " tasks on the agent";
    case Rule::HostPort:
      return "host port " + to_string(rules.host_ports[violation.item]);
    case Rule::AntiAffinity:
      return "anti-affinity to " + neighbours(rules.anti_affinity[violation.item]);
    case Rule::OthersAntiAffinity:
      return "another task's anti-affinity to " +
             neighbours(
                 *tables_->tallies[tables_->kinds[kind].repelled_by[violation.item]].anti_affinity);
    case Rule::Spread:
      return "spread of " +
             describe_tasks(rules.spread[violation.item].tasks, rules.spread[violation.item].per);
    case Rule::Affinity:
      return "affinity to " + neighbours(rules.affinity[violation.item]);
  }
  return std::string(name_of(violation.rule));
}

}  // namespace meseta::placement
