// The functions in this file restore an agent's state after a restart, and handle the store's
// replies to writes.
//
// Tasks whose framework uses checkpointing are stored and recovered as follows:
//
//     RunTask --TaskAccepted is durable--> launch        Boot: recover what has not ended,
//     ended --TaskUpdated is durable--> reap, update           send what was not acknowledged
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_boot(State& a, const Boot& boot, const Turn& turn);

// Handles the store's confirmation that records are durable, and performs the actions that waited
// for these records, such as launching a task or sending an update.
void on_stored(State& a, const Stored& report, const Turn& turn);
void on_store_failed(State& a, const StoreFailed& report, const Turn& turn);

}  // namespace meseta::agent
