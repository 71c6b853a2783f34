// RoomMaker is what makes room for shapes during one round: it rescinds, kills and holds.
//
// No task ends while offers or leaving tasks would do, on any agent.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/master/preemption/room_search.hpp"

namespace meseta::master {

class RoomMaker {
 public:
  RoomMaker(State& m, const Turn& turn);

  // Holds as many copies as the agent has room for without a victim.
  void fill(const WaitingShape& waiting, Slot agent, Attempt::Pass& pass,
            std::uint32_t copies_max = UINT32_MAX);
  // Makes room while copies are due and work is left. False if the pass has ended without room.
  bool serve(const WaitingShape& waiting, Attempt::Pass& pass);

  // The work of a round is bounded, so that other events do not wait for it.
  [[nodiscard]] bool exhausted() const { return work_left_ <= 0; }

 private:
  // An agent that may have room without victims, and the most that this can be.
  struct Loose {
    Slot agent = kNoSlot;
    Quantity cpus = kQuantityMax;
    Quantity mem = kQuantityMax;
    Quantity gpus = kQuantityMax;
  };

  void add_loose(const OfferRecord& first);
  [[nodiscard]] bool wants(const WaitingShape& waiting) const;
  void carry_out(const WaitingShape& waiting, RoomPlan plan);
  void use_loose_room(const WaitingShape& waiting, Attempt::Pass& pass);

  State& m_;
  const Turn& turn_;
  Allocator::Rooms rooms_;
  RoleSums offered_;
  std::vector<Loose> loose_;  // The agents with offers, then those with leaving tasks.
  std::int64_t work_left_;    // In agents to look at.
};

}  // namespace meseta::master
