// warn_of_priorities() is the check for priorities, loans and preemption that have no effect.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// `made` must be complete and valid.
void warn_of_priorities(const scenario::Scenario& from, const Scenario& made,
                        const Building& building);

}  // namespace meseta
