// ShapeOutlook is what preemption does for one shape of a demand, or why it does nothing.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta {

enum class PreemptionObstacle : std::uint8_t {
  None,          // No copy waits, or the search has not ended.
  Off,           // The master does not preempt.
  Recovering,    // A new leader waits for its agents.
  RoomUnused,    // The framework has not used room that was made for it.
  TooManyHolds,  // See PreemptionOptions::holds_max.
  NeverOffered,  // It is above the maximum offer size, or revocable.
  HasRoom,       // It fits on an agent that it has declined or was just offered.
  // From here on each is closer to a success than the one before. The closest is reported.
  NoLowerPriority,  // No task has a lower priority or uses a loan.
  NoAgent,          // Such tasks run only on agents that it cannot get.
  TooLittle,        // On no agent they would leave enough room.
  Headroom,         // The room would be kept for guarantees of other roles.
  Limit,            // Its role would exceed a limit.
  Guarantee,        // A role would fall below its guarantee.
  AwayLimit,        // Too many tasks of a group would be away.
  TeamLimit,        // Its team would exceed a limit. No search is made then.
};

struct ShapeOutlook {
  Ref<DemandShape> shape;
  Priority asked = 0;
  Priority priority = 0;  // At most the highest of the role.
  Text lender;            // The role whose loans it can call back. Empty if there is none.

  std::uint32_t held = 0;  // The copies for which room is being made. For the first of them:
  AgentId agent;
  std::uint32_t leaving = 0;  // The tasks that are ending there.
  Time held_until;

  std::uint32_t waiting = 0;  // The copies that are neither held nor offered.
  PreemptionObstacle obstacle = PreemptionObstacle::None;
  Text name;   // Limit, Guarantee: the role. AwayLimit: the group.
  Time until;  // Recovering, RoomUnused: when it ends at the latest.
};

}  // namespace meseta
