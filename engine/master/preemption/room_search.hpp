// RoomSearch finds the agent on which one copy of a shape can get its resources at the lowest cost.
//
// It visits agents in the order of the index of occupants, and skips agents that the shape cannot
// use or that are too small. If a shape names its host, only that agent is examined.
#pragma once

#include <optional>
#include <vector>

#include "engine/master/preemption/agent_victims.hpp"

namespace meseta::master {

class RoomSearch {
 public:
  // The search records the obstacles that it finds in `pass`. The object is valid only until the
  // master's state changes.
  RoomSearch(State& m, const WaitingShape& waiting, const RoleSums& offered, Attempt::Pass& pass,
             Time now);

  [[nodiscard]] std::optional<PreemptionPlan> without_victims(Slot agent);

  // Examines the next agents of the pass, at most PreemptionOptions::agents_max, and returns the
  // cheapest plan among them. If there is none, returns nullopt and advances the pass. Its `next`
  // is unset once all agents have been examined.
  [[nodiscard]] std::optional<PreemptionPlan> search_next_agents();

 private:
  struct Listed {
    Slot agent = kNoSlot;
    Priority lowest = 0;  // The lowest priority among the agent's tasks that may be preempted.
  };

  void record_wait_reason(PreemptionWaitReason reason, const Text& name = {});
  [[nodiscard]] bool may_preempt(Priority priority, const Text& role);
  [[nodiscard]] bool is_suitable(Slot agent);
  void list_host(AgentId host);
  // Fills listed_ with the next agents of the pass. Returns the index entry at which to continue,
  // or nullopt at the end.
  [[nodiscard]] std::optional<Occupants::Entry> list_next_agents();
  [[nodiscard]] std::optional<PreemptionPlan> best_of_listed();

  State& m_;
  const WaitingShape& waiting_;
  Attempt::Pass& pass_;
  Claim claim_;
  AgentRoom room_;
  AgentVictims victims_;
  std::vector<Listed> listed_;
};

}  // namespace meseta::master
