// RunNotes is the temporary data of an allocation run.
//
// All this data can be recomputed. It is kept after the run so that its memory is reused. Keeping
// `blocked` and `witnesses` also speeds up the next search for blocked clients.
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
  Bits unsatisfied;  // The clients whose quota guarantees were not satisfied when the run began.
  // The clients that cannot be offered any more unreserved, non-revocable resources in this run,
  // because of quotas or other limits.
  Bits full;
  Bits blocked;
  // For each client, an agent that the client could be offered, which proves that the client is not
  // blocked. See blocked.cpp.
  std::vector<AgentSlot> witnesses;

  // The fields in this group refer to the agent that the run is currently examining.
  std::vector<RoleOffer> role_offers;
  Bits admitted;  // The active clients without a demand that are not excluded from the agent.
  Bits may_have;
  Bits takers;                // The clients that can get a part of the agent.
  Bits owed_takers;           // The clients in `takers` that have unsatisfied quota guarantees.
  Resources offered_volumes;  // The agent's shared volumes that were offered in this run.
  Resources unshared_part;
  Resources counting_part;

  // The clients with a demand whose next copies may help to satisfy a quota guarantee.
  Bits owed_demands;

  // The heap of candidate agents for each pair of client and shape name. This field and `granted`
  // are used only with a policy that ranks agents, and are cleared after the run has served the
  // demands.
  std::map<std::pair<ClientSlot, Text>, RankedAgents> ranked;
  // The agents that have received a grant since the first heap in `ranked` was created.
  std::vector<AgentSlot> granted;
};

}  // namespace meseta
