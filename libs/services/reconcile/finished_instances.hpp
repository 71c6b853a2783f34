// The finished instances of a service are those that have exited with 0 by themselves, under
// `restart: on_failure`. Each keeps its slot, so that no other instance is launched for it.
//
//  1. An instance has finished for its version only. A new version runs in all slots, and a failed
//     update does not run the stable version again.
//  2. A slot runs again when a user asks for its version again, or when it is removed and added.
//  3. A finished instance counts as a good one for updates, and for `depends_on` unless that waits
//     for a health check.
#pragma once

#include <cstdint>
#include <span>

#include "services/state.hpp"

namespace meseta::services {

// Returns true if the end finishes the instance, which it then records.
[[nodiscard]] bool note_finish(Service& service, const Instance& ended, const StatusUpdate& status);

// Forgets the finished instances whose slots are gone. With `instances: all`, it finds the slot of
// each among `agents`, which are sorted.
void review_finished(Service& service, std::span<const AgentId> agents);

// Returns how many slots have finished with the version that is launched.
[[nodiscard]] std::uint32_t finished_count(const Service& service);
// Returns true if the service has a health check that a finished instance can no longer pass.
[[nodiscard]] bool has_finished_unhealthy(const Service& service);
// Returns true if the slot with this number has finished with that version.
[[nodiscard]] bool has_finished(const Service& service, std::size_t slot);

}  // namespace meseta::services
