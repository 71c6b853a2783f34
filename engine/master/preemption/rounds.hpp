// A round is an allocation run, followed by preemption for the shapes that it has left waiting.
//
// A round follows any event while a demand waits, but at most one in 10 ms. The highest priorities
// come first. A shape for which nothing was found is tried again after an event, and after a pause
// that grows with the work of its search and with the number of such shapes.
#pragma once

#include <vector>

#include "engine/master/preemption_outlook.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// These need preemption to be on.
void begin_preemption(State& m, Time now);   // After an election.
void arm_round(State& m, const Turn& turn);  // After each event.
void make_round(State& m, const Turn& turn);
// An offer of held room has ended. If it was not used, the client's next preemption is delayed.
void note_room_used(State& m, Slot framework, const Text& role, bool used, Time now);

[[nodiscard]] std::vector<ShapeOutlook> outlook_of(const State& m, FrameworkId framework,
                                                   const Text& role, Time now);

}  // namespace meseta::master
