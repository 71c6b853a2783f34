// rules_of() converts the `constraints` and the `spread` of a service or a job to placement rules.
#pragma once

#include <string>

#include "placement/rules.hpp"
#include "services/stack.hpp"

namespace meseta::services {

// Returns the task's `spread` as a rule that does not select any tasks yet. Only `spread_max` is
// enforced, because an even spread is merely a preference.
[[nodiscard]] inline placement::SpreadRule spread_of(const TaskSpec& task) {
  return {.per = task.spread, .skew_max = 0, .tasks_max = task.spread_max};
}

// Returns the placement rules for the service `name`. In these rules, its instances have the label
// `service` with the value `name`.
[[nodiscard]] inline placement::Rules rules_of(const std::string& name, const TaskSpec& task) {
  placement::Rules service_rules{
      .name = name, .labels = {{"service", name}}, .constraints = task.constraints};
  if (task.spread.empty()) return service_rules;
  service_rules.spread = {spread_of(task)};
  service_rules.spread[0].tasks = {{"service", Constraint::Kind::Equals, false, name}};
  return service_rules;
}

}  // namespace meseta::services
