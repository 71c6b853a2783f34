// The functions in this file keep the Occupants table, which preemption searches, in sync with the
// master's tasks. They require that preemption is enabled.
#pragma once

#include <optional>
#include <span>

#include "engine/master/state.hpp"

namespace meseta::master {

// Adds a non-terminal task or a job part to the table of occupants. In all these functions, `task`
// can be the slot of either.
void add_occupant(State& m, Slot task, Time launched);
void note_running(State& m, Slot task);
// Records that the task is being killed by its framework, by an operator, or by a preemption of an
// earlier master.
void note_killed(State& m, Slot task, std::optional<Duration> grace, Time now);
// Preempts a task that is not being killed yet. The caller sets only the fields of `cause` that
// describe the demand, and this function fills in the rest.
void preempt(State& m, Slot task, PreemptionCause cause, const Turn& turn);
void remove_occupant(State& m, Slot task);
// Updates the table after a job part has been split into `parts`. The first of these must have the
// slot of the original job part.
void divide_occupant(State& m, std::span<const Slot> parts);

// Recomputes the role and priority of each of the framework's occupants. Must be called after a
// change to the framework's priority or roles, or to the priorities of roles.
void rank_occupants(State& m, Slot framework);

// Returns why the task is being preempted, or null if it is not being preempted. This function may
// also be called if preemption is disabled.
[[nodiscard]] Ref<PreemptionCause> preemption_of(const State& m, Slot task);

}  // namespace meseta::master
