// Other work is the framework that the fault `take_room` adds to a scenario. It has no tasks of its
// own, and takes the room of agents while such a fault lasts.
#pragma once

#include "model/scenario/scenario.hpp"

namespace meseta {

inline constexpr const char* kOtherWork = "other-work";

// Does nothing if the scenario has no such fault, or has the framework.
void add_other_work(Scenario& scenario);

}  // namespace meseta
