// PreemptionAccess is the allocator's interface for preemption. It lists the shapes that wait for
// resources, and holds resources for them (holds.hpp).
//
// The allocator knows nothing about tasks. So the master decides which tasks to preempt, and tells
// the allocator which resources to hold.
#pragma once

#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "engine/allocator/allocator.hpp"
#include "engine/allocator/client_demand.hpp"
#include "engine/allocator/holds.hpp"
#include "engine/allocator/victim_policy.hpp"

namespace meseta {

// A reference to one shape in a client's demand. It is valid until a demand, a framework or a quota
// changes.
struct WaitingShape {
  FrameworkId framework;
  Text role;
  ClientSlot client = kNoSlot;
  ShapeEntry* entry = nullptr;
  // True if tasks were already preempted for the shape's next copy. That copy then uses none of the
  // headroom for quota guarantees.
  bool has_victims = false;

  [[nodiscard]] const DemandShape& shape() const { return *entry->shape; }
  [[nodiscard]] Priority priority() const { return entry->priority; }
};

class Allocator::PreemptionAccess {
 public:
  explicit PreemptionAccess(Allocator& allocator) : state_(*allocator.state_) {}

  // Returns true if preemption may have work to do: a demand wants more copies, resources are held,
  // or a role has stopped lending its guarantee.
  [[nodiscard]] bool has_work() const;
  [[nodiscard]] bool paused() const;
  [[nodiscard]] const std::vector<Text>& lenders() const;
  [[nodiscard]] bool take_lending_stopped();

  // Returns the shapes that want more copies, with the highest priority first. Directly after an
  // allocation run, these are the shapes that cannot be offered.
  [[nodiscard]] std::vector<WaitingShape> waiting() const;
  // Returns all shapes in the framework's demand for this role. The result is empty if the
  // framework is unknown, has no demand in the role, or has suppressed the role.
  [[nodiscard]] std::vector<WaitingShape> shapes(FrameworkId framework, const Text& role) const;
  [[nodiscard]] std::uint32_t due(const WaitingShape& waiting) const;
  // Returns true if the shape could be offered without preemption, when filters and waiting periods
  // after partial offers (turns.hpp) are ignored.
  [[nodiscard]] bool has_room(const WaitingShape& waiting);
  // Returns true if one more copy of the shape is within the limits of the client's teams.
  [[nodiscard]] bool is_within_team_limits(const WaitingShape& waiting) const;
  // Returns the amounts by which one copy of the shape would cut into the resources that must stay
  // free for the guarantees of other roles. This assumes that the resources `leaving` have been
  // released and that all holds are full.
  [[nodiscard]] Quantities lacking_headroom(const WaitingShape& waiting,
                                            const Quantities& leaving) const;

  // Returns the free resources of the agent, or null if the shape cannot be offered on the agent.
  // The agent must be known.
  [[nodiscard]] const Resources* free(const WaitingShape& waiting, AgentId agent);
  [[nodiscard]] const Resources& free(AgentId agent) const;
  // Returns the agent to which a hostname constraint ties the shape. Returns no value if several
  // agents may be suitable, and an id that is not valid() if no agent has the hostname.
  [[nodiscard]] std::optional<AgentId> only_host(const WaitingShape& waiting) const;
  // Returns the part of `resources` that can be held for the shape: the resources that the client
  // can use, except revocable and shared resources.
  [[nodiscard]] Resources usable(const WaitingShape& waiting, const Resources& resources) const;
  [[nodiscard]] std::optional<Time> refused_until(const WaitingShape& waiting, AgentId agent);
  // Returns the `turn` argument for copy_of(), which rotates the choice of ports.
  [[nodiscard]] std::uint64_t turn() const;

  [[nodiscard]] bool ranks_victims() const;
  [[nodiscard]] Rank rank_victim(const PolicyVictim& victim, AgentId agent);

  // Starts to hold the resources `copy` on the agent for one copy of the shape, until the time
  // `until` at the latest. due(waiting) must be more than 0.
  void hold(const WaitingShape& waiting, AgentId agent, Resources copy, Time until);
  // close() stops all offers of the agent, except for the resources that its existing holds
  // collect. open() undoes this.
  void close(AgentId agent);
  void open(AgentId agent);
  [[nodiscard]] const Holds& holds() const;
  [[nodiscard]] std::span<const Hold> holds(AgentId agent) const;
  [[nodiscard]] AgentId id_of(AgentSlot agent) const;

  // Read-only access for code that observes the allocator. pool_of() returns the free resources
  // that can satisfy quota guarantees. lending_blockers_of() returns the clients that keep their
  // roles from lending (see lending.cpp).
  [[nodiscard]] static const Holds& holds_of(const Allocator& allocator);
  [[nodiscard]] static const Quantities& pool_of(const Allocator& allocator);
  [[nodiscard]] static std::vector<std::pair<FrameworkId, Text>> lending_blockers_of(
      const Allocator& allocator);

 private:
  State& state_;
};

}  // namespace meseta
