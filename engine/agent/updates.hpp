// The functions in this file send an agent's status updates to the master, and resend them until
// they are acknowledged.
//
// StatusUpdates decides which update must be sent when. An update of a checkpointed task is made
// durable before it is sent.
//
// An update's uuid has two halves: a hash of the agent, the framework and the task, and a sequence
// number (ordinal). The sequence number never repeats on this agent, because its upper bits are the
// incarnation of the agent's process.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_ack(State& a, const AckForward& message, const Turn& turn);
void on_retry_alarm(State& a, const Turn& turn);

// Reports a new status of the task. The update is sent after the task's earlier updates have been
// acknowledged and, if the task is checkpointed, after the update is durable.
void report_status(State& a, Slot slot, TaskStatus status, const Turn& turn);
[[nodiscard]] bool reports_transitions(const State& a, FrameworkId framework);
// Reports a transitional state (TASK_STARTING or TASK_KILLING) if reports_transitions() is true for
// the task's framework.
void report_transition(State& a, Slot slot, TaskState state, const Turn& turn);
// Queues a status for sending. If the task is checkpointed, the status must already be durable.
void queue_status(State& a, Slot slot, TaskStatus status, std::uint64_t ordinal, const Turn& turn);

// Sends the first update of a stream to the master. It is either a task's status or an operation's
// outcome.
void send_head(State& a, StatusUpdates::Stream stream, const Turn& turn);
void send_due_updates(State& a, const Turn& turn);
// Sets the Retry alarm to the time at which the next update must be resent. Must be called after
// each change to State::updates.
void arm_retry(State& a, const Turn& turn);

}  // namespace meseta::agent
