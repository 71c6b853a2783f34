// RoomSearch is the search for the agent with the cheapest room for one copy of a shape.
//
// It takes agents in the order of the index of occupants, and passes over those that the shape
// cannot get or that are too small. A shape that names its host needs no index.
#pragma once

#include <optional>
#include <vector>

#include "engine/master/preemption/agent_victims.hpp"

namespace meseta::master {

class RoomSearch {
 public:
  // Obstacles are noted in `pass`. The search is valid until the master changes.
  RoomSearch(State& m, const WaitingShape& waiting, const RoleSums& offered, Attempt::Pass& pass,
             Time now);

  [[nodiscard]] std::optional<RoomPlan> without_victims(Slot agent);

  // Looks at the next agents of the pass, at most PreemptionOptions::agents_max. If they have no
  // room the pass moves on, and `next` is absent after the last.
  [[nodiscard]] std::optional<RoomPlan> among_next_agents();

 private:
  struct Listed {
    Slot agent = kNoSlot;
    Priority lowest = 0;  // Of the tasks that may end.
  };

  void note(PreemptionObstacle obstacle, const Text& name = {});
  [[nodiscard]] bool may_end(Priority priority, const Text& role);
  [[nodiscard]] bool suits(Slot agent);
  void list_host(AgentId host);
  [[nodiscard]] std::optional<Occupants::Entry> list_next_agents();  // Returns where to go on.
  [[nodiscard]] std::optional<RoomPlan> best_of_listed();

  State& m_;
  const WaitingShape& waiting_;
  Attempt::Pass& pass_;
  Claim claim_;
  AgentRoom room_;
  AgentVictims victims_;
  std::vector<Listed> listed_;
};

}  // namespace meseta::master
