// The rollout of a service is the rule that says which instances are missing and which must go.
//
//     instances: 3, at_once: 1        old  old  old
//                                     old  old  old  new      new is launched
//                                     old  old  ---  new      new is proven, old drains, is killed
//                                     old  old  new  new      and so on
//
// One rule covers first launches, updates, rollbacks, scaling and the loss of agents:
//
//  1. No instance is launched while `instances + at_once` may be running. Lost ones do not count.
//  2. A healthy instance is killed only while `instances - unavailable` others are proven and
//     healthy, as the master has confirmed during this subscription.
//  3. A healthy instance is killed only after it has been in no listing for `drain`.
//
// With `order: stop_first` rule 1 has no `at_once`, and rule 2 has that in place of a smaller
// `unavailable`. `at_least` tightens rule 2. A canary runs in addition to that. An instance that
// must move is replaced like an old one.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Whether the files that list the instances say what the state says.
enum class Publication : std::uint8_t { Current, Pending, Failed };

// The version of which instances are launched. Null: none may be.
[[nodiscard]] const Version* launched_version(const Service& service);
// Returns true if the instance is of a version that waits for its promotion.
[[nodiscard]] bool is_canary(const Service& service, const Instance& instance);
// Whether the instance is live, and of a version that need not be replaced.
[[nodiscard]] bool is_acceptable(const Service& service, const Instance& instance);
// The number of instances to launch as soon as offers and the backoff allow it.
[[nodiscard]] std::uint32_t launchable(const Service& service);
// Exactly the wanted instances run, and they are healthy.
[[nodiscard]] bool is_complete(const Service& service);

// Notes that an instance of this version has failed. It can stop an update.
void note_failure(Service& service, std::uint32_t version, std::string why, Time now);

// Refuses terms under which no update could replace an instance.
[[nodiscard]] Result<void> check_updates_can_end(const Service& service);

// An update is undone, and so is what it has made of `instances`.
void restore_count(Service& service);

// Moves to the next stage, and stops instances. Returns when it must be called again, unless
// something changes before.
// `may_move`: instances leave agents on inverse offers.
[[nodiscard]] Time advance_rollout(Service& service, Publication publication, Time now,
                                   bool may_move = false);

}  // namespace meseta::services
