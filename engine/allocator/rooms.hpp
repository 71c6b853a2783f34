// Rooms is the part of an allocator that preemption uses: the shapes that wait, and holds.
//
// The allocator knows no tasks. So its owner decides which tasks end, and tells it what to hold.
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

// Valid until a demand, a framework or a quota changes.
struct WaitingShape {
  FrameworkId framework;
  Text role;
  ClientSlot client = kNoSlot;
  ShapeEntry* entry = nullptr;
  bool has_victims = false;  // Tasks were ended for its next copy, so that takes no headroom.

  [[nodiscard]] const DemandShape& shape() const { return *entry->shape; }
  [[nodiscard]] Priority priority() const { return entry->priority; }
};

class Allocator::Rooms {
 public:
  explicit Rooms(Allocator& allocator) : state_(*allocator.state_) {}

  // Whether a demand waits, room is held or lending has stopped.
  [[nodiscard]] bool busy() const;
  [[nodiscard]] bool paused() const;
  [[nodiscard]] const std::vector<Text>& lenders() const;
  [[nodiscard]] bool take_lending_stopped();

  // The shapes that want copies, the highest priority first. After a run none can be offered.
  [[nodiscard]] std::vector<WaitingShape> waiting() const;
  // All shapes of a client's demand. None if it is unknown or suppressed.
  [[nodiscard]] std::vector<WaitingShape> shapes(FrameworkId framework, const Text& role) const;
  [[nodiscard]] std::uint32_t due(const WaitingShape& waiting) const;
  // Whether it would be offered something but for a filter or a turn.
  [[nodiscard]] bool has_room(const WaitingShape& waiting);
  // Returns true if the limits of its teams have room for one more copy of the shape.
  [[nodiscard]] bool is_within_team_limits(const WaitingShape& waiting) const;
  // What it lacks of the resources that need not be kept free for others, once `leaving` are free
  // and all holds are full.
  [[nodiscard]] Quantities lacking_headroom(const WaitingShape& waiting,
                                            const Quantities& leaving) const;

  // The free resources of a known agent. Null if the shape cannot be offered there.
  [[nodiscard]] const Resources* free(const WaitingShape& waiting, AgentId agent);
  [[nodiscard]] const Resources& free(AgentId agent) const;
  // No value if the shape can have several agents. Not valid() if its host is unknown.
  [[nodiscard]] std::optional<AgentId> only_host(const WaitingShape& waiting) const;
  // What the shape can count on. That is nothing revocable or shared.
  [[nodiscard]] Resources usable(const WaitingShape& waiting, const Resources& resources) const;
  [[nodiscard]] std::optional<Time> refused_until(const WaitingShape& waiting, AgentId agent);
  [[nodiscard]] std::uint64_t turn() const;  // For copy_of().

  [[nodiscard]] bool ranks_victims() const;
  [[nodiscard]] Rank rank_victim(const PolicyVictim& victim, AgentId agent);

  // A copy must be due.
  void hold(const WaitingShape& waiting, AgentId agent, Resources copy, Time until);
  // Nothing of a closed agent is offered but what its earlier holds collect.
  void close(AgentId agent);
  void open(AgentId agent);
  [[nodiscard]] const Holds& holds() const;
  [[nodiscard]] std::span<const Hold> holds(AgentId agent) const;
  [[nodiscard]] AgentId id_of(AgentSlot agent) const;

  // For observers. Keepers are explained in lending.cpp. The pool is what is free for guarantees.
  [[nodiscard]] static const Holds& holds_of(const Allocator& allocator);
  [[nodiscard]] static const Quantities& pool_of(const Allocator& allocator);
  [[nodiscard]] static std::vector<std::pair<FrameworkId, Text>> keepers_of(
      const Allocator& allocator);

 private:
  State& state_;
};

}  // namespace meseta
