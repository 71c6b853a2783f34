// The functions in this file handle a master's election and its loss of leadership, and write
// records to the registry.
#pragma once

#include "engine/event/kind.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const Elected& report, const Turn& turn);
void on(State& m, const Deposed& report, const Turn& turn);
void on(State& m, const Stored& report, const Turn& turn);
void on(State& m, const StoreFailed& report, const Turn& turn);

// Steps down as the leader, closes all sessions, and resets the master's state.
void resign(State& m, const Turn& turn);

// Starts to write a record to the registry, and returns the ticket that identifies the write. The
// record takes effect when it is durable, in the on_durable() overload for its type.
std::uint64_t persist(State& m, Record record, const Turn& turn);

}  // namespace meseta::master
