// A finished instance is an instance of a service with `restart: on_failure` that has exited by
// itself with status 0. It keeps its slot, so that no replacement is launched.
//
//  1. An instance counts as finished only for its own version. A new version runs in all slots, and
//     a failed update does not run the stable version again.
//  2. A slot runs again when a user deploys its version again, or when the slot is removed and
//     added again.
//  3. A finished instance counts as a successful instance for updates. It also satisfies
//     `depends_on`, unless the dependent service waits for a health check.
#pragma once

#include <cstdint>
#include <span>

#include "services/state.hpp"

namespace meseta::services {

// If the update shows that the instance has exited successfully and must not be replaced, records
// the instance as finished and returns true.
[[nodiscard]] bool note_finish(Service& service, const Instance& ended, const StatusUpdate& status);

// Forgets the finished instances whose slots or versions are gone. For a service with `instances:
// all`, it also recomputes the slot of each finished instance from `agents`, which must be sorted.
void prune_finished(Service& service, std::span<const AgentId> agents);

// Returns the number of slots whose instance has finished with the version that is currently being
// launched.
[[nodiscard]] std::uint32_t finished_count(const Service& service);
// Returns true if the service has a health check and a finished instance, which can never pass that
// check again.
[[nodiscard]] bool has_finished_unhealthy(const Service& service);
// Returns true if the instance of this slot has finished with the version that is currently being
// launched.
[[nodiscard]] bool has_finished(const Service& service, std::size_t slot);

}  // namespace meseta::services
