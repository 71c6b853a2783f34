// AgentVictims is the tasks of one agent that a shape may end, in the form of a VictimProblem.
//
// A candidate is a task or a task group. Guarantees, AwayLimits and the `at_least` of services are
// the allowances. Lost work is the run time of a task times its largest share of the cluster.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/master/preemption/agent_room.hpp"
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

class AgentVictims final : private VictimTest {
 public:
  AgentVictims(State& m, const WaitingShape& waiting, Claim& claim, const AgentRoom& room,
               Time now);

  // For the agent that the room has measured. `to_beat` is null or has victims. Uses up `steps`.
  [[nodiscard]] std::optional<RoomPlan> choose(const VictimCost* to_beat, std::uint32_t& steps);
  // Why the latest choice, with nothing to beat, has failed. See ShapeOutlook for the name.
  [[nodiscard]] std::pair<PreemptionObstacle, Text> obstacle() const;

 private:
  struct Allowance {
    Text name;  // A role with a guarantee of `resource`, or a group of `framework`.
    ResourceName resource;
    Slot framework = kNoSlot;
  };
  // A candidate: a range of `members_`.
  struct Unit {
    std::uint32_t begin = 0;
    std::uint32_t end = 0;
    bool loan = false;
  };

  [[nodiscard]] std::span<const Occupant* const> members_of(const Unit& unit) const;
  [[nodiscard]] const Resources& resources_of(const Occupant& occupant) const;
  [[nodiscard]] bool may_be_enough(Priority most) const;
  [[nodiscard]] bool helps_beyond_sums(const Occupant& plain) const;
  [[nodiscard]] bool list_members(const Occupant& first);
  void take_allowance(const Allowance& allowance, std::int64_t all, std::int64_t amount);
  void take_guarantees(const Claim::OnRole& terms, const Quantities& ordinary,
                       const Quantities& returned);
  void take_away_limit(const Occupant& member);
  [[nodiscard]] std::uint32_t healthy_instances(Slot framework, const Text& service);
  void weigh_service(const Unit& unit, VictimLevel& level);
  [[nodiscard]] Int128 lost_by(const Quantities& amounts, Time launched) const;
  [[nodiscard]] std::uint32_t add_executor(const Occupant& member, const Claim::OnRole& terms);
  [[nodiscard]] bool add_amounts(const Unit& unit, const Claim::OnRole& terms,
                                 VictimProblem::Candidate& candidate);
  [[nodiscard]] Ref<Rank> rank_of(const Unit& unit, Priority priority);
  void add_candidate(const Occupant& first, Priority most);
  void pose(Priority most);
  [[nodiscard]] std::optional<Resources> copy_after(std::span<const std::uint32_t> units) const;
  [[nodiscard]] bool passes(std::span<const std::uint32_t> units) const override {
    return copy_after(units).has_value();
  }

  State& m_;
  const WaitingShape& waiting_;
  Claim& claim_;
  const AgentRoom& room_;
  Time now_;
  Allocator::Rooms rooms_;
  std::array<std::int64_t, kKnownNames> weights_{};  // The inverse of the cluster's capacity.
  VictimChoice choice_;

  VictimProblem problem_;
  // What the numbers of the problem stand for.
  std::vector<Allowance> allowances_;
  std::vector<Unit> units_;
  std::vector<const TaskRecord*> executors_;  // A task of each.
  std::vector<const Occupant*> members_;
  std::vector<Resources> scalars_;  // Of each member, if many sets are tested and no ports count.
  std::map<Slot, std::map<std::string_view, std::uint32_t>> healthy_;  // By namespace and service.
};

}  // namespace meseta::master
