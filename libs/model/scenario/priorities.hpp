// priorities.hpp has what follows from a scenario for the priorities of its frameworks.
#pragma once

#include <string>

#include "engine/resources/priority.hpp"
#include "model/scenario/framework.hpp"
#include "model/scenario/policy.hpp"

namespace meseta {

[[nodiscard]] RolePriorities priorities_of_role(const PolicySpec& policy, const std::string& role);

// Whether a framework with a service, a batch or a trace makes demands for which tasks can end.
[[nodiscard]] bool can_preempt(const FrameworkSpec& framework);

}  // namespace meseta
