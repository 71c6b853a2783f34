// FrameworkTable is the leading master's table of frameworks, connected or not.
//
//     (new) --> Subscribing --Stored--> Connected <--> Disconnected <-- (election)
//                    ^                      |                |
//                    +---- another info ----+----------------+
//                                           v                v   torn down, or timed out
//                                           +---------> Removing --Stored--> (deleted)
//
// Subscribing and Removing wait for a record to become durable. A connected framework that changes
// its info stays Connected meanwhile. Between Connected and Disconnected a framework is Leaving
// while calls are queued that it made before its session ended.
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
  Ref<FrameworkInfo> info;  // The durable info. Null for a new framework.
  SessionId session;        // Invalid if it has none.
  FrameworkState state = FrameworkState::Subscribing;
  bool armed = false;                             // Its timeout alarm is set.
  Slot caller = kNoSlot;                          // Its number in the CallLimiter.
  Body subscription;                              // The Subscribe to answer when `next` is durable.
  Ref<FrameworkInfo> next;                        // The info that is being stored.
  std::shared_ptr<ConstraintFilter> constraints;  // The constraints of `info`. Null if it has none.
  Approver launches;                              // Permits launches as certain users.
  std::uint64_t launches_version =
      0;  // The version of the ACLs for `launches`. 0 if there is none.
  Roster tasks;
  Recent<CompletedTask> completed;  // The latest ended tasks, or those that agents reported.
  List offers;                      // Linked by OfferRecord::of_framework.
  List executors;                   // Linked by ExecutorRecord::of_framework.
  List inverse_offers;              // Linked by InverseOfferRecord::of_framework.
  std::map<Text, Slot> operations;  // The operations with an id, by this id.
  std::uint32_t batch = 0;          // Used by Batches only, and 0 otherwise.

  // Whether `next` is being stored.
  [[nodiscard]] bool storing() const {
    return state == FrameworkState::Subscribing || static_cast<bool>(subscription);
  }
  // The role of tasks that name none.
  [[nodiscard]] Text default_role() const {
    return info->roles.empty() ? Text("*") : info->roles.front();
  }
  // Whether its calls are served.
  [[nodiscard]] bool served() const {
    return state == FrameworkState::Connected || state == FrameworkState::Leaving;
  }

  // All roles that it has had. Tasks and offers refer to a role by its index.
  std::vector<Text> roles;
  bool deactivated = false;  // By its own call.
  // Of a namespace, ordered by name. Absent until it has declared them to this leader.
  std::optional<std::vector<DeclaredService>> services = {};

  [[nodiscard]] bool is_namespace() const { return next && next->drain_delay > Duration{}; }
  // Whether it can get offers.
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
