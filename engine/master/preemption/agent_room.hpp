// AgentRoom computes which resources of an agent one copy of a shape can get without preempting a
// task, and what the copy still lacks.
//
// These resources, the "room", are the agent's free resources, its offers that may be rescinded,
// and the resources of tasks that are being killed, minus what is held for other copies. What the
// copy lacks is a list of Needs, which are plain amounts. Victims must free these amounts, but only
// copy_with() can tell whether the freed resources really form a copy.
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

  // If measure() finds an obstacle that expires with time, it lowers `wake` to the time of expiry.
  AgentRoom(State& m, const WaitingShape& waiting, Claim& claim, Time& wake, Time now);

  // Returns the agent's free resources, or null if the shape cannot be offered on this agent.
  [[nodiscard]] const Resources* free_on(Slot agent);
  // Computes the room and the needs on `agent`. Returns false if the shape cannot use the agent.
  // Otherwise the functions below describe this agent.
  [[nodiscard]] bool measure(Slot agent);

  [[nodiscard]] Slot agent() const { return agent_; }
  [[nodiscard]] const std::vector<OfferTable::Number>& offers() const { return offers_; }
  [[nodiscard]] const std::vector<Need>& needs() const { return needs_; }
  // Returns the amounts of the shape that the agent's room does not cover.
  [[nodiscard]] const Quantities& missing() const { return missing_; }
  // Returns missing(), raised to the shortfall in the headroom for guarantees where that is larger.
  [[nodiscard]] const Quantities& lacking() const { return lacking_; }
  [[nodiscard]] bool reclaims_loan() const { return reclaims_loan_; }
  // Returns the number of the executor's tasks that are not being killed. A built-in executor ends
  // with its last task.
  [[nodiscard]] std::uint32_t tasks_of(Slot framework, const ExecutorInfo& executor) const;

  // Appends to `gives`, for each need, how much of it would be covered by freeing `freed`. The
  // second overload does this for a plain task (see Occupant::plain).
  void add_contributions(const Text& role, const Resources& freed,
                         std::vector<std::int64_t>& gives) const;
  void add_contributions(const Occupant& plain, std::vector<std::int64_t>& gives) const;
  // Returns the resources of one copy, taken from the room plus `freed`, or nullopt if they are not
  // enough. `by_role` is the unreserved, non-revocable part of `freed` per role. It is read only if
  // the claim has shortages.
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
  Allocator::PreemptionAccess allocator_;
  Ranges named_ports_;

  Slot agent_ = kNoSlot;
  Resources available_;
  // The offers whose resources are counted in available_, and which would have to be rescinded.
  std::vector<OfferTable::Number> offers_;
  // The unreserved, non-revocable resources of offers_, per role. It is filled only if the claim
  // has shortages.
  RoleSums rescinded_;
  Quantities missing_;
  Quantities lacking_;
  bool reclaims_loan_ = false;
  std::vector<Need> needs_;
};

}  // namespace meseta::master
