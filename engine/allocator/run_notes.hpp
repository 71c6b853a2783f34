// RunNotes is the temporary data of an allocation run.
//
// All of it can be computed again. It is kept after the run to reuse its memory. The blocked
// clients and the witnesses also make the next search for blocked clients shorter.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/entries.hpp"
#include "engine/allocator/ranked_agents.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct RunNotes {
  std::vector<AgentSlot> visiting;
  Bits unsatisfied;  // Clients whose guarantees were not satisfied when the run began.
  Bits full;         // Clients to which quotas allow no unreserved, non-revocable resources.
  Bits blocked;
  std::vector<AgentSlot> witnesses;  // By client; see blocked.cpp.

  // The following are about the present agent.
  std::vector<RoleOffer> role_offers;
  Bits admitted;  // Active clients that are not excluded.
  Bits may_have;
  Bits takers;                // Clients that can get a part of the agent.
  Bits owed_takers;           // The part of these with unsatisfied guarantees.
  Resources offered_volumes;  // Shared volumes that were offered in this run.
  Resources unshared_part;
  Resources counting_part;

  Bits owed_demands;  // Clients whose next copies may help to satisfy a guarantee.

  // Used only with a policy that ranks agents, and emptied when the demands are served.
  std::map<std::pair<ClientSlot, Text>, RankedAgents> ranked;  // By client and name of the shape.
  std::vector<AgentSlot> granted;                              // Since the first of these was made.
};

}  // namespace meseta
