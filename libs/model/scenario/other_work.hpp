// other_work.hpp adds the helper framework that the fault `take_room` needs. This framework has no
// workload of its own. While such a fault lasts, it occupies the free capacity of the affected
// agents.
#pragma once

#include "model/scenario/scenario.hpp"

namespace meseta {

inline constexpr const char* kOtherWork = "other-work";

// Adds the framework kOtherWork if the scenario has a `take_room` fault and does not contain that
// framework yet.
void add_other_work(Scenario& scenario);

}  // namespace meseta
