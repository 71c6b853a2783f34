// priorities.hpp derives from a scenario which priorities its frameworks have, and whether they can
// preempt tasks.
#pragma once

#include <string>

#include "engine/resources/priority.hpp"
#include "model/scenario/framework.hpp"
#include "model/scenario/policy.hpp"

namespace meseta {

[[nodiscard]] RolePriorities priorities_of_role(const PolicySpec& policy, const std::string& role);

// Returns true if the framework sends demands for which the master may preempt other tasks. The
// framework must have a service, batch or trace workload.
[[nodiscard]] bool can_preempt(const FrameworkSpec& framework);

}  // namespace meseta
