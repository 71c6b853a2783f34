// Preemptor frees resources for waiting shapes during one round of preemption. It rescinds offers,
// kills victims, and holds the freed resources for the shape.
//
// It kills no task as long as rescinding offers, or waiting for tasks that are already being
// killed, frees enough on some agent.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/master/preemption/room_search.hpp"

namespace meseta::master {

class Preemptor {
 public:
  Preemptor(State& m, const Turn& turn);

  // Holds resources on `agent` for as many copies of the shape, up to `copies_max`, as fit without
  // preempting another task.
  void fill(const WaitingShape& waiting, Slot agent, Attempt::Pass& pass,
            std::uint32_t copies_max = UINT32_MAX);
  // Frees resources for the shape until no copy is waiting or the shape's work budget is used up.
  // Returns false if the pass has ended without finding resources.
  bool serve(const WaitingShape& waiting, Attempt::Pass& pass);

  // Returns true if this round's work budget is used up. The budget keeps a round from delaying
  // other events.
  [[nodiscard]] bool exhausted() const { return work_left_ <= 0; }

 private:
  // An agent on which a copy may fit without victims, with upper bounds of the resources that are
  // available there.
  struct SpareAgent {
    Slot agent = kNoSlot;
    Quantity cpus = kQuantityMax;
    Quantity mem = kQuantityMax;
    Quantity gpus = kQuantityMax;
  };

  void add_spare_agent(const OfferRecord& first);
  [[nodiscard]] bool needs_hold(const WaitingShape& waiting) const;
  void execute(const WaitingShape& waiting, PreemptionPlan plan);
  void use_spare_agents(const WaitingShape& waiting, Attempt::Pass& pass);

  State& m_;
  const Turn& turn_;
  Allocator::PreemptionAccess allocator_;
  RoleSums offered_;
  // The agents that have offers, followed by the agents that have tasks being killed.
  std::vector<SpareAgent> spare_agents_;
  // The remaining work budget of this round, as a number of agents to examine.
  std::int64_t work_left_;
};

}  // namespace meseta::master
