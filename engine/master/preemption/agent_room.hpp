// AgentRoom is what one copy of a shape can have of an agent without victims, and what it lacks.
//
// The room is what is free or offered there and what the leaving tasks use, without what is held
// for others. The needs are sums. Victims must meet them, but only copy_with() tells if they do.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/master/preemption/claim.hpp"
#include "engine/master/preemption/preemption_state.hpp"

namespace meseta::master {

class AgentRoom {
 public:
  struct Need {
    enum class Kind : std::uint8_t { Scalar, Ports, NamedPorts, Shortage };

    Kind kind = Kind::Scalar;
    ResourceName name;
    std::int64_t amount = 0;
    const Claim::Shortage* shortage = nullptr;
  };

  // `wake` is lowered to the time at which an obstacle ends by itself.
  AgentRoom(State& m, const WaitingShape& waiting, Claim& claim, Time& wake, Time now);

  // Null if the shape cannot be offered there.
  [[nodiscard]] const Resources* free_on(Slot agent);
  // False if the shape cannot get the agent. Otherwise all that follows is about this agent.
  [[nodiscard]] bool measure(Slot agent);

  [[nodiscard]] Slot agent() const { return agent_; }
  [[nodiscard]] const std::vector<OfferTable::Number>& offers() const { return offers_; }
  [[nodiscard]] const std::vector<Need>& needs() const { return needs_; }
  [[nodiscard]] const Quantities& missing() const { return missing_; }  // In the room.
  [[nodiscard]] const Quantities& lacking() const { return lacking_; }  // Also in the headroom.
  [[nodiscard]] bool calls_loan() const { return calls_loan_; }
  // The tasks that are not leaving. A built-in executor ends with the last one.
  [[nodiscard]] std::uint32_t tasks_of(Slot framework, const ExecutorInfo& executor) const;

  // Appends, for each need, what the end of these resources or of a plain task gives.
  void add_gives(const Text& role, const Resources& freed, std::vector<std::int64_t>& gives) const;
  void add_gives(const Occupant& plain, std::vector<std::int64_t>& gives) const;
  // `by_role`: the ordinary part of `freed`. It is read only if the claim has shortages.
  [[nodiscard]] std::optional<Resources> copy_with(const Resources& freed,
                                                   const RoleSums& by_role) const;

 private:
  [[nodiscard]] bool may_rescind(const OfferRecord& offer, const Text& role);
  void list_port_needs();
  void list_needs();
  [[nodiscard]] std::int64_t ports_for(const Need& need, const Resources& freed) const;

  State& m_;
  const WaitingShape& waiting_;
  Claim& claim_;
  Time& wake_;
  Time now_;
  Allocator::Rooms rooms_;
  Ranges named_ports_;

  Slot agent_ = kNoSlot;
  Resources room_;
  std::vector<OfferTable::Number> offers_;  // In the room.
  RoleSums rescinded_;                      // Their ordinary part, if the claim has shortages.
  Quantities missing_;
  Quantities lacking_;
  bool calls_loan_ = false;
  std::vector<Need> needs_;
};

}  // namespace meseta::master
