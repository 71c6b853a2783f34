// Occupancy is how the table of occupants follows the master's tasks. Preemption must be on.
#pragma once

#include <optional>
#include <span>

#include "engine/master/state.hpp"

namespace meseta::master {

// These are for tasks that use resources, and for job parts.
void add_occupant(State& m, Slot task, Time launched);
void note_running(State& m, Slot task);
// A framework or an operator kills it, or an earlier master has preempted it.
void note_killed(State& m, Slot task, std::optional<Duration> grace, Time now);
// Kills a staying task. `cause` needs only the fields of the demand.
void preempt(State& m, Slot task, PreemptionCause cause, const Turn& turn);
void remove_occupant(State& m, Slot task);
// A job part has become these. The first has its slot.
void divide_occupant(State& m, std::span<const Slot> parts);

// After a change of the framework's priority or roles, or of the priorities of roles.
void rank_occupants(State& m, Slot framework);

// Null unless the task is a victim. Preemption can be off.
[[nodiscard]] Ref<PreemptionCause> preemption_of(const State& m, Slot task);

}  // namespace meseta::master
