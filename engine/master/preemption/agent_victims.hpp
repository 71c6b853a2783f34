// AgentVictims chooses the tasks to preempt on one agent. It expresses the tasks that a shape may
// preempt as a VictimProblem, and lets VictimChoice solve that problem.
//
// A candidate is a task or a whole task group. The allowances, which limit the choice, come from
// guarantees, AwayLimits and the `at_least` of services. A task's lost work is its run time
// multiplied by its dominant share of the cluster.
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

struct PreemptionPlan {
  struct Victim {
    Slot task = kNoSlot;
    bool loan = false;
  };

  Slot agent = kNoSlot;
  Resources copy;
  std::vector<OfferTable::Number> offers;  // The offers that must be rescinded.
  std::vector<Victim> victims;
  VictimCost cost;
};

class AgentVictims final : private VictimTest {
 public:
  AgentVictims(State& m, const WaitingShape& waiting, Claim& claim, const AgentRoom& room,
               Time now);

  // Returns the cheapest plan for the agent that the AgentRoom has last measured, or nullopt if
  // there is none that is cheaper than `to_beat`. `to_beat` must be null or the cost of at least
  // one victim. The search steps that are used are subtracted from `steps`.
  [[nodiscard]] std::optional<PreemptionPlan> choose(const VictimCost* to_beat,
                                                     std::uint32_t& steps);
  // Returns why the last call of choose(), with a null `to_beat`, found no plan. The text names the
  // role or group that is the obstacle, if any.
  [[nodiscard]] std::pair<PreemptionWaitReason, Text> wait_reason() const;

 private:
  struct Allowance {
    // The role that has a guarantee for `resource`. If `framework` is set, it is instead one of
    // that framework's AwayLimit groups or services.
    Text name;
    ResourceName resource;
    Slot framework = kNoSlot;
  };
  // The tasks of one candidate, as a range of indices into `members_`.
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
  void take_guarantees(const Claim::RoleClaim& role_claim, const Quantities& ordinary,
                       const Quantities& returned);
  void take_away_limit(const Occupant& member);
  [[nodiscard]] std::uint32_t healthy_instances(Slot framework, const Text& service);
  void weigh_service(const Unit& unit, VictimLevel& level);
  [[nodiscard]] Int128 lost_work(const Quantities& amounts, Time launched) const;
  [[nodiscard]] std::uint32_t add_executor(const Occupant& member,
                                           const Claim::RoleClaim& role_claim);
  [[nodiscard]] bool add_amounts(const Unit& unit, const Claim::RoleClaim& role_claim,
                                 VictimProblem::Candidate& candidate);
  [[nodiscard]] Ref<Rank> rank_of(const Unit& unit, Priority priority);
  void add_candidate(const Occupant& first, Priority most);
  void build_problem(Priority most);
  [[nodiscard]] std::optional<Resources> copy_after(std::span<const std::uint32_t> units) const;
  [[nodiscard]] bool passes(std::span<const std::uint32_t> units) const override {
    return copy_after(units).has_value();
  }

  State& m_;
  const WaitingShape& waiting_;
  Claim& claim_;
  const AgentRoom& room_;
  Time now_;
  Allocator::PreemptionAccess allocator_;
  // For each resource, a scaled inverse of the cluster's capacity, for computing dominant shares.
  std::array<std::int64_t, kKnownNames> weights_{};
  VictimChoice choice_;

  VictimProblem problem_;
  // allowances_, units_ and executors_ say what each allowance, candidate and executor index in
  // problem_ stands for.
  std::vector<Allowance> allowances_;
  std::vector<Unit> units_;
  std::vector<const TaskRecord*> executors_;  // For each executor in problem_, one of its tasks.
  std::vector<const Occupant*> members_;
  // The scalar resources of each entry in members_. This cache is filled only if many sets of
  // victims are tested and the shape needs no ports.
  std::vector<Resources> scalars_;
  // The cached number of healthy instances, by the namespace's framework slot and the service's
  // name.
  std::map<Slot, std::map<std::string_view, std::uint32_t>> healthy_;
};

}  // namespace meseta::master
