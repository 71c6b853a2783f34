// RoomSearch is the search for the cheapest way to make room for one copy of a shape.
//
// The room of an agent is what is free or offered there and what its leaving tasks use, without
// what is held for others. If that is too little, its victims are a VictimProblem.
//
// Lost work is the run time of a task times its largest share of the cluster.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <vector>

#include "engine/master/preemption/claim.hpp"
#include "engine/master/preemption/preemption_state.hpp"
#include "engine/master/preemption/victim_choice.hpp"

namespace meseta::master {

struct RoomPlan {
  struct Victim {
    Slot task = kNoSlot;
    bool loan = false;
  };

  Slot agent = kNoSlot;
  Resources copy;
  std::vector<OfferTable::Number> offers;  // To rescind.
  std::vector<Victim> victims;
  VictimCost cost;
};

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
  struct Need {
    ResourceName name;
    const Claim::Shortage* shortage = nullptr;  // Null for room on the agent.
  };
  struct Allowance {
    Text name;  // A role with a guarantee of `resource`, or a group of `framework`.
    ResourceName resource;
    Slot framework = kNoSlot;
  };
  // A candidate: a range of `members_`, and the built-in executor that ends with them.
  struct Unit {
    std::uint32_t begin = 0;
    std::uint32_t end = 0;
    const Resources* executor = nullptr;
    bool loan = false;
  };

  void note(PreemptionObstacle obstacle, const Text& name = {});
  [[nodiscard]] bool may_rescind(const OfferRecord& offer, const Text& role);
  [[nodiscard]] bool ends_with(Slot framework, const ExecutorInfo& executor,
                               std::span<const Occupant* const> victims) const;
  [[nodiscard]] bool measure(Slot agent);
  void list_needs(const RoleSums& rescinded);
  [[nodiscard]] bool list_members(const Occupant& first);
  [[nodiscard]] Resources freed_by(const Unit& unit) const;
  void take_allowance(const Allowance& allowance, std::int64_t all, std::int64_t amount);
  void take_guarantees(const Claim::OnRole& terms, const Quantities& ordinary, bool loan);
  void take_away_limit(const Occupant& member);
  [[nodiscard]] Int128 lost_by(const Quantities& amounts, Time launched) const;
  void add_gives(const Unit& unit, const Claim::OnRole& terms, VictimProblem::Candidate& candidate);
  void add_candidate(const Occupant& first, Priority most);
  [[nodiscard]] std::optional<Resources> copy_after(std::span<const std::uint32_t> units) const;
  void explain_failure();
  [[nodiscard]] std::optional<RoomPlan> with_victims(Slot agent, const VictimCost* to_beat);

  State& m_;
  const WaitingShape& waiting_;
  Attempt::Pass& pass_;
  Time now_;
  Allocator::Rooms rooms_;
  Claim claim_;
  VictimChoice choice_;
  std::array<std::int64_t, kKnownNames> weights_{};  // The inverse of the cluster's capacity.

  // Of the agent that is being looked at.
  Slot agent_ = kNoSlot;
  std::uint32_t steps_ = 0;
  Resources room_;
  Quantities lacking_;  // In the room or the headroom.
  bool calls_loan_ = false;
  std::vector<OfferTable::Number> offers_;
  std::vector<Need> needs_;
  std::vector<Allowance> allowances_;
  std::vector<Unit> units_;
  std::vector<const Occupant*> members_;
  VictimProblem problem_;
};

}  // namespace meseta::master
