// follow_agents() makes the tasks with `every_agent` follow a change of the cluster's size.
//
// A recorded task whose agent is gone is left out. An agent is new if it has neither a name nor a
// recorded task; it gets a copy of the first task of each such kind that it suits. A service has at
// most as many instances as agents suit it.
#pragma once

#include "model/scenario/scenario.hpp"

namespace meseta {

void follow_agents(Scenario& scenario);

}  // namespace meseta
