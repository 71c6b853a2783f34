// Hold is room on an agent that is collected for one copy of a shape while tasks end there.
//
//     made --each run takes what is free of it--> full --> granted
//       +--its time is over, the demand no longer wants it, the agent is deactivated--> dropped
//
//  1. From the start the copy counts as offered in its demand and for quotas. So it is not offered
//     elsewhere, which would make the tasks end in vain.
//  2. The holds of an agent fill in the order of their making, before anything else is granted.
//  3. A full hold waits until its role is within its limits.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "engine/allocator/filters.hpp"
#include "engine/allocator/role_sums.hpp"
#include "engine/base/time.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta {

struct Hold {
  ClientSlot client = kNoSlot;
  Ref<DemandShape> shape;  // Null, without a client, if the hold closes the whole agent.
  Priority priority = 0;
  Resources wanted;
  Resources collected;  // A part of `wanted`. It is not free.
  Time until;
};

struct Holds {
  std::map<AgentSlot, std::vector<Hold>> by_agent;
  std::uint32_t count = 0;  // Of those with a client, like the next.
  RoleSums wanted;          // Ordinary resources.
  Quantities collected;     // Ordinary resources.
};

}  // namespace meseta
