// MasterStats holds a master's counters since its process started.
#pragma once

#include <array>
#include <cstdint>

#include "engine/event/task_state.hpp"

namespace meseta {

struct MasterStats {
  // The counters for offers. They satisfy made = accepted + declined + rescinded + withdrawn +
  // outstanding offers.
  std::uint64_t offers_made = 0;
  std::uint64_t offers_accepted = 0;  // Offers listed in a valid ACCEPT call that has operations.
  // Offers listed in a DECLINE call, or in an ACCEPT call that is invalid or has no operations.
  std::uint64_t offers_declined = 0;
  // Offers that the master took back by sending a message to the framework.
  std::uint64_t offers_rescinded = 0;
  // Offers that were removed because their framework disconnected.
  std::uint64_t offers_withdrawn = 0;
  std::uint64_t runs = 0;  // The number of allocation runs.

  // The counters for inverse offers. They satisfy made = accepted + declined + taken back +
  // outstanding inverse offers.
  std::uint64_t inverse_offers_made = 0;
  std::uint64_t inverse_offers_accepted = 0;
  std::uint64_t inverse_offers_declined = 0;
  // Inverse offers that were rescinded, or removed because their framework disconnected.
  std::uint64_t inverse_offers_taken_back = 0;

  // The counters for calls and messages.
  std::uint64_t calls = 0;          // All calls of subscribed frameworks.
  std::uint64_t accepts = 0;        // ACCEPT calls with operations and valid offers.
  std::uint64_t declines = 0;       // DECLINE calls, and ACCEPT calls without operations.
  std::uint64_t refusals = 0;       // Calls, messages, tasks and operations that were refused.
  std::uint64_t ignored = 0;        // Messages that came too late or had no effect.
  std::uint64_t calls_queued = 0;   // Calls that were queued because of a rate limit.
  std::uint64_t calls_taken = 0;    // Calls that were served from the queue.
  std::uint64_t calls_dropped = 0;  // Calls that were dropped because the queue was full.

  std::uint64_t operations = 0;  // Operations on resources that were sent to agents.

  // The counters for tasks.
  std::uint64_t tasks_launched = 0;
  std::array<std::uint64_t, kTaskStates> tasks{};  // The current number of tasks in each state.

  // The counters for status updates.
  std::uint64_t updates = 0;  // Updates received from agents.
  // Updates sent to frameworks, including those that the master generated itself.
  std::uint64_t updates_forwarded = 0;
  std::uint64_t acks_forwarded = 0;
  std::uint64_t tasks_reconciled = 0;  // Updates that answer RECONCILE and KILL calls.

  // The counters for agents and frameworks.
  std::uint64_t agents_registered = 0;    // Registrations of new agents.
  std::uint64_t agents_reregistered = 0;  // Registrations of agents that already had an id.
  std::uint64_t agents_unreachable = 0;
  std::uint64_t agents_gone = 0;  // Agents that operators marked gone.
  // How often the master resigned because too many agents were missing after an election.
  std::uint64_t recoveries_given_up = 0;
  std::uint64_t frameworks_subscribed = 0;
  std::uint64_t frameworks_removed = 0;

  // The counters for preemption.
  std::uint64_t tasks_preempted = 0;
  // The part of tasks_preempted that was preempted to reclaim a lent guarantee.
  std::uint64_t tasks_preempted_for_loans = 0;
  // The work lost by preemption, in CPU milliseconds: each victim's CPUs times its run time.
  std::uint64_t lost_cpu_ms = 0;
  std::uint64_t lost_gpu_ms = 0;

  // Agents that were removed because a new agent registered at their address.
  std::uint64_t agents_replaced = 0;

  [[nodiscard]] std::uint64_t decisions() const { return offers_made + accepts + refusals; }
};

}  // namespace meseta
