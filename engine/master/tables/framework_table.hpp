// FrameworkTable is the leading master's table of frameworks, connected or not.
//
//     (new) --> Subscribing --Stored--> Connected <--> Disconnected <-- (election)
//                    ^                      |                |
//                    +---- another info ----+----------------+
//                                           v                v   torn down, or timed out
//                                           +---------> Removing --Stored--> (deleted)
//
// In the states Subscribing and Removing, the master waits for a registry record to become durable.
// A connected framework that changes its FrameworkInfo stays Connected while the change is stored.
// After its session has ended, a framework is Leaving as long as the rate limiter still has queued
// calls from it, and only then becomes Disconnected.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "engine/authorizer/approver.hpp"
#include "engine/base/id.hpp"
#include "engine/base/recent.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/roster.hpp"
#include "engine/base/text.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/event/body.hpp"
#include "engine/event/declared_services.hpp"
#include "engine/event/info.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/master/tables/id_table.hpp"
#include "engine/master/tables/list.hpp"

namespace meseta {

enum class FrameworkState : std::uint8_t {
  Subscribing,
  Connected,
  Leaving,
  Disconnected,
  Removing
};

struct FrameworkRecord {
  FrameworkId id;
  // The FrameworkInfo that is durable in the registry. It is null until a new framework's first
  // record is durable.
  Ref<FrameworkInfo> info;
  // The framework's session, which is invalid while the framework is not connected.
  SessionId session;
  FrameworkState state = FrameworkState::Subscribing;
  bool armed = false;     // True if the alarm for the framework's failover timeout is set.
  Slot caller = kNoSlot;  // The framework's handle in the CallLimiter.
  Body subscription;      // The Subscribe call that is answered once `next` is durable.
  // The newest FrameworkInfo. It differs from `info` while it is being stored.
  Ref<FrameworkInfo> next;
  // The compiled offer constraints of `info`, or null if there are none.
  std::shared_ptr<ConstraintFilter> constraints;
  Approver launches;  // A cached approver that says as which users the framework may launch tasks.
  // The Authorizer::version() for which `launches` was built, or 0 if it has not been built.
  std::uint64_t launches_version = 0;
  Roster tasks;
  // The framework's most recently ended tasks, including those that agents reported after an
  // election.
  Recent<CompletedTask> completed;
  List offers;     // The framework's offers, linked by OfferRecord::of_framework.
  List executors;  // The framework's executors, linked by ExecutorRecord::of_framework.
  // The framework's inverse offers, linked by InverseOfferRecord::of_framework.
  List inverse_offers;
  // Maps the id of each of the framework's operations that has an id to the operation's slot.
  std::map<Text, Slot> operations;
  // Scratch space for the class Batches. It is 0 whenever no Batches object is in use.
  std::uint32_t batch = 0;

  // Returns true while `next` is being written to the registry.
  [[nodiscard]] bool storing() const {
    return state == FrameworkState::Subscribing || static_cast<bool>(subscription);
  }
  // Returns the role that is used for tasks that do not name a role.
  [[nodiscard]] Text default_role() const {
    return info->roles.empty() ? Text("*") : info->roles.front();
  }
  // Returns true if the master handles this framework's calls.
  [[nodiscard]] bool served() const {
    return state == FrameworkState::Connected || state == FrameworkState::Leaving;
  }

  // All roles that the framework has had so far. Tasks and offers refer to a role by its index in
  // this list.
  std::vector<Text> roles;
  // True if the framework has asked to be deactivated, so that it gets no offers.
  bool deactivated = false;
  // The services that a namespace's framework has declared, sorted by name. It is nullopt until the
  // framework has declared them to this leader.
  std::optional<std::vector<DeclaredService>> services = {};

  [[nodiscard]] bool is_namespace() const { return next && next->drain_delay > Duration{}; }
  // Returns true if the framework can receive offers.
  [[nodiscard]] bool active() const { return state == FrameworkState::Connected && !deactivated; }

  std::uint16_t place_of(const Text& role) {
    const auto found = std::find(roles.begin(), roles.end(), role);
    const auto place = static_cast<std::uint16_t>(found - roles.begin());
    if (found == roles.end()) roles.push_back(role);
    return place;
  }
};

using FrameworkTable = IdTable<FrameworkId, FrameworkRecord>;

}  // namespace meseta
