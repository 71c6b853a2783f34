// warn_of_priorities() warns about priorities, quota loans and preemption settings that have no
// effect in a scenario.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// Warns about priorities, loans and preemption that have no effect. `built` must be complete and
// valid.
void warn_of_priorities(const scenario::Scenario& from, const Scenario& built,
                        const Building& building);

}  // namespace meseta
