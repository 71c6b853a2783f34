// A Hold sets resources of an agent aside for one copy of a shape, while preempted tasks on that
// agent end and release them.
//
//     created --each run collects the wanted resources that are free--> full --> granted
//        +--it expires, the demand does not want it any more, the agent is deactivated--> dropped
//
//  1. From the start, the copy counts as offered, both in its demand and for quotas. So the copy is
//     not offered on another agent, which would make the preemption pointless.
//  2. The holds of an agent are filled in the order of their creation, before any other grant.
//  3. A full hold is granted only when its role is within its quota limits.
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
  // The shape for which the resources are held. Null if the hold blocks the whole agent from
  // offers, in which case `client` is kNoSlot.
  Ref<DemandShape> shape;
  Priority priority = 0;
  Resources wanted;
  // The part of `wanted` that has been set aside so far. These resources do not count as free.
  Resources collected;
  Time until;
};

struct Holds {
  std::map<AgentSlot, std::vector<Hold>> by_agent;
  std::uint32_t count = 0;  // The number of holds that belong to a client.
  // The unreserved, non-revocable resources that the holds of clients want, summed by role.
  RoleSums wanted;
  // The unreserved, non-revocable resources that all holds have set aside so far.
  Quantities collected;
};

}  // namespace meseta
