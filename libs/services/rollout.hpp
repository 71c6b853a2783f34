// The rollout of a service is the rule that says which instances must be launched and which must be
// stopped.
//
//     instances: 3, at_once: 1        old  old  old
//                                     old  old  old  new      new is launched
//                                     old  old  ---  new      new is proven, old drains, is killed
//                                     old  old  new  new      and so on
//
// One rule covers first launches, updates, rollbacks, scaling and the loss of agents:
//
//  1. No instance is launched while `instances + at_once` instances may be running. Lost instances
//     do not count.
//  2. A healthy instance is killed only while `instances - unavailable` other instances are proven
//     and healthy, and the master has confirmed them during this subscription.
//  3. A healthy instance is killed only after it has been out of all listings for the time `drain`.
//
// With `order: stop_first`, rule 1 allows only `instances`, and rule 2 uses the larger of
// `unavailable` and `at_once`. `at_least` tightens rule 2. A canary runs in addition to these
// numbers. An instance that must move to another agent is replaced like an instance of an old
// version.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Says whether the listings, which are the files that list the healthy instances, match the current
// state.
enum class Publication : std::uint8_t { Current, Pending, Failed };

// Returns the version that new instances of the service are launched with, or null if no instance
// may be launched.
[[nodiscard]] const Version* launched_version(const Service& service);
// Returns true if the instance runs a new version that is waiting to be promoted.
[[nodiscard]] bool is_canary(const Service& service, const Instance& instance);
// Returns true if the instance is starting or running, and its version does not need to be
// replaced.
[[nodiscard]] bool is_acceptable(const Service& service, const Instance& instance);
// Returns the number of instances to launch as soon as offers and the backoff allow it.
[[nodiscard]] std::uint32_t launchable(const Service& service);
// Returns true if exactly the desired instances are running, and all of them are healthy.
[[nodiscard]] bool is_complete(const Service& service);

// Records that an instance of this version has failed. After `update.failures_max` failures of a
// new version, the update is stopped or rolled back.
void note_failure(Service& service, std::uint32_t version, std::string why, Time now);

// Returns an error if the service's settings would keep an update from ever completing.
[[nodiscard]] Result<void> check_updates_can_end(const Service& service);

// When an update is undone, restores the number of instances that the service had before the
// update.
void restore_count(Service& service);

// Moves the service to its next stage, and stops the instances that are not needed. Returns the
// time at which the function must be called again, unless something changes earlier. `may_move` is
// true if instances leave an agent when an inverse offer asks for that.
[[nodiscard]] Time advance_rollout(Service& service, Publication publication, Time now,
                                   bool may_move = false);

}  // namespace meseta::services
