// rules_of() is the `constraints` and the `spread` of a service or a job as placement rules.
#pragma once

#include <string>

#include "placement/rules.hpp"
#include "services/stack.hpp"

namespace meseta::services {

// Without its selector. An even spread is only preferred, so it is no rule.
[[nodiscard]] inline placement::SpreadRule spread_of(const TaskSpec& task) {
  return {.per = task.spread, .skew_max = 0, .tasks_max = task.spread_max};
}

// Its instances have the label `service` with its name.
[[nodiscard]] inline placement::Rules rules_of(const std::string& name, const TaskSpec& task) {
  placement::Rules made{
      .name = name, .labels = {{"service", name}}, .constraints = task.constraints};
  if (task.spread.empty()) return made;
  made.spread = {spread_of(task)};
  made.spread[0].tasks = {{"service", Constraint::Kind::Equals, false, name}};
  return made;
}

}  // namespace meseta::services
