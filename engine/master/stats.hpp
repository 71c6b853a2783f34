// MasterStats is the set of counters of a master since its start.
#pragma once

#include <array>
#include <cstdint>

#include "engine/event/task_state.hpp"

namespace meseta {

struct MasterStats {
  // Offers. Made = accepted + declined + rescinded + withdrawn + unanswered.
  std::uint64_t offers_made = 0;
  std::uint64_t offers_accepted = 0;   // Listed in a valid ACCEPT with operations.
  std::uint64_t offers_declined = 0;   // Listed in a DECLINE, or in any other ACCEPT.
  std::uint64_t offers_rescinded = 0;  // Taken back with a message to the framework.
  std::uint64_t offers_withdrawn = 0;  // Removed when the framework disconnected.
  std::uint64_t runs = 0;              // Runs of the allocator.

  // Inverse offers. Made = accepted + declined + taken back + unanswered.
  std::uint64_t inverse_offers_made = 0;
  std::uint64_t inverse_offers_accepted = 0;
  std::uint64_t inverse_offers_declined = 0;
  std::uint64_t inverse_offers_taken_back = 0;  // Rescinded, or the framework disconnected.

  // Calls.
  std::uint64_t calls = 0;          // All calls of subscribed frameworks.
  std::uint64_t accepts = 0;        // ACCEPT calls with operations and valid offers.
  std::uint64_t declines = 0;       // DECLINE calls, and ACCEPT calls without operations.
  std::uint64_t refusals = 0;       // Calls, messages, tasks and operations that were refused.
  std::uint64_t ignored = 0;        // Messages that came too late or had no effect.
  std::uint64_t calls_queued = 0;   // Calls that were queued because of a rate limit.
  std::uint64_t calls_taken = 0;    // Calls that were served from the queue.
  std::uint64_t calls_dropped = 0;  // Calls that were dropped because the queue was full.

  std::uint64_t operations = 0;  // Operations on resources that were sent to agents.

  // Tasks.
  std::uint64_t tasks_launched = 0;
  std::array<std::uint64_t, kTaskStates> tasks{};  // The present number of tasks in each state.

  // Updates.
  std::uint64_t updates = 0;            // Received from agents.
  std::uint64_t updates_forwarded = 0;  // Sent to frameworks, including the master's own.
  std::uint64_t acks_forwarded = 0;
  std::uint64_t tasks_reconciled = 0;  // Updates that answer RECONCILE and KILL calls.

  // Peers.
  std::uint64_t agents_registered = 0;    // Registrations of new agents.
  std::uint64_t agents_reregistered = 0;  // Registrations with a known id.
  std::uint64_t agents_unreachable = 0;
  std::uint64_t agents_gone = 0;          // Agents that operators marked gone.
  std::uint64_t recoveries_given_up = 0;  // Resignations because too many agents were missing.
  std::uint64_t frameworks_subscribed = 0;
  std::uint64_t frameworks_removed = 0;

  // Preemption.
  std::uint64_t tasks_preempted = 0;
  std::uint64_t tasks_preempted_for_loans = 0;  // A part of these.
  std::uint64_t lost_cpu_ms = 0;                // Their CPUs times their run time until the kill.
  std::uint64_t lost_gpu_ms = 0;

  std::uint64_t agents_replaced = 0;  // Removed because a new agent has their address.

  [[nodiscard]] std::uint64_t decisions() const { return offers_made + accepts + refusals; }
};

}  // namespace meseta
