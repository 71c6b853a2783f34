// The functions in this file schedule and run rounds of preemption. A round is an allocation run,
// followed by preemption for the shapes that are still waiting.
//
// While a demand is waiting, any event triggers a round, but there is at most one round per 10 ms.
// Shapes with higher priorities are served first. If nothing was found for a shape, it is tried
// again only after an event and after a pause. The pause grows with the cost of the shape's search
// and with the number of waiting shapes.
#pragma once

#include <vector>

#include "engine/master/preemption_outlook.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// The next four functions require that preemption is enabled.
void begin_preemption(State& m, Time now);  // Creates the state of preemption after an election.
// Sets the alarm for the next round. It is called after each event.
void arm_round(State& m, const Turn& turn);
void run_round(State& m, const Turn& turn);
// Records whether the framework used an offer of resources that preemption freed for it. If it did
// not, the next preemption for this framework and role is delayed.
void record_hold_use(State& m, Slot framework, const Text& role, bool used, Time now);

[[nodiscard]] std::vector<ShapeOutlook> outlook_of(const State& m, FrameworkId framework,
                                                   const Text& role, Time now);

}  // namespace meseta::master
