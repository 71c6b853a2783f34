// Updates is how an agent reports to the master until the master acknowledges.
//
// StatusUpdates says which update must be sent when. A step of a task that is checkpointed is
// durable before it is sent.
//
// An update's uuid is (a hash of agent, framework and task; an ordinal that never repeats on this
// agent, as its upper bits are the incarnation).
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_ack(State& a, const AckForward& message, const Turn& turn);
void on_retry_alarm(State& a, const Turn& turn);

// The task has a new status. It is sent when it is durable, if it must be, and the ones before it
// are acknowledged.
void report_status(State& a, Slot slot, TaskStatus status, const Turn& turn);
[[nodiscard]] bool reports_transitions(const State& a, FrameworkId framework);
// Reports a state that does not last, if reports_transitions().
void report_transition(State& a, Slot slot, TaskState state, const Turn& turn);
// Queues a status that is durable, as far as it will be.
void queue_status(State& a, Slot slot, TaskStatus status, std::uint64_t ordinal, const Turn& turn);

// Sends what a stream of StatusUpdates has at its head: of a task, or of an operation.
void send_head(State& a, StatusUpdates::Stream stream, const Turn& turn);
void send_due_updates(State& a, const Turn& turn);
// After each change of `updates`: one alarm for the next update to send again.
void arm_retry(State& a, const Turn& turn);

}  // namespace meseta::agent
