// ShapeOutlook reports what preemption is doing for one shape of a demand, or why it does nothing.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta {

enum class PreemptionWaitReason : std::uint8_t {
  None,        // No copy of the shape is waiting, or the search for victims has not finished.
  Off,         // Preemption is disabled on this master.
  Recovering,  // A new leader is still waiting for agents to reregister.
  // The framework is under a penalty, because it did not use resources that preemption freed for
  // it.
  RoomUnused,
  TooManyHolds,  // The number of holds has reached PreemptionOptions::holds_max.
  NeverOffered,  // The shape exceeds the maximum offer size, or asks for revocable resources.
  // The shape already fits on an agent that the framework has declined or has just been offered.
  HasRoom,
  // Each of the following values, up to AwayLimit, means that the search came closer to success
  // than with the value before it. The search reports the closest one.
  // No task has a lower priority than the shape or uses resources borrowed from its role.
  NoLowerPriority,
  NoAgent,    // Tasks that could be preempted run only on agents that the shape cannot use.
  TooLittle,  // Preemption would not free enough resources on any agent.
  Headroom,   // The freed resources would be kept free for the guarantees of other roles.
  Limit,      // The shape's role would exceed a quota limit.
  Guarantee,  // A victim's role would fall below its guarantee.
  AwayLimit,  // Too many tasks of a group or service would be preempted and not yet replaced.
  TeamLimit,  // The shape's team would exceed its limit. In this case no search is made.
};

struct ShapeOutlook {
  Ref<DemandShape> shape;
  Priority requested = 0;
  // The effective priority: `requested`, capped at the highest priority that the role allows.
  Priority priority = 0;
  Text lender;  // The role whose lent guarantee the shape can reclaim, or empty if there is none.

  // The number of copies for which resources are being freed. The next three fields describe the
  // hold that expires first.
  std::uint32_t held = 0;
  AgentId agent;
  std::uint32_t leaving = 0;  // The number of tasks that are terminating on `agent`.
  Time held_until;

  std::uint32_t waiting = 0;  // The number of copies that have neither a hold nor an offer.
  PreemptionWaitReason wait_reason = PreemptionWaitReason::None;
  // The role for the obstacles Limit and Guarantee, or the group for the obstacle AwayLimit.
  Text name;
  // For the obstacles Recovering and RoomUnused, the latest time at which the obstacle ends.
  Time until;
};

}  // namespace meseta
