// dispatch() routes each event of a master to the function that handles it.
#pragma once

#include "engine/master/state.hpp"

namespace meseta::master {

void dispatch(State& m, const Turn& turn);

// Sets the alarms for the next allocation run, the next offer timeout, the next queued call and the
// next round of preemption. It is called after each event.
void arm_alarms(State& m, const Turn& turn);

}  // namespace meseta::master
