// ClientDemand is the demand of one client, with the copies that it has in open offers.
//
// Of each shape, `count - offered` copies are wanted. Open offers are counted by the shape's name
// even while no demand has it, as a later one may. All open offers together have at most kOpenMax
// copies, which bounds the time of a run and the size of its message.
//
// A shape is stuck after a search has found no agent for it. It stays so until an agent changes, so
// a demand that fits nowhere is not searched for in each run.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <vector>

#include "engine/allocator/answers.hpp"
#include "engine/allocator/filters.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/result.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta {

struct ShapeEntry {
  enum class Stuck : std::uint8_t {
    No,
    NoRoom,    // Only a change of an agent can help.
    HeldBack,  // An agent has room, but a limit, a filter or a turn holds.
  };

  Ref<DemandShape> shape;
  std::shared_ptr<ConstraintFilter> constraints;  // Null if there are none.
  std::uint32_t count = 0;
  std::uint32_t offered = 0;
  Stuck stuck = Stuck::No;
  std::vector<AgentSlot> agents;  // During a run: the agents that get copies next, the last first.
  Priority priority = 0;          // The effective one.
  std::uint32_t place = 0;        // In the demand.

  [[nodiscard]] std::uint32_t wanted() const { return count > offered ? count - offered : 0; }
};

class ClientDemand {
 public:
  static constexpr std::uint32_t kOpenMax = 100'000;

  // A refusal changes nothing.
  [[nodiscard]] Result<void> set(const RoleDemand& demand, TextMatchers& matchers);
  void clear();
  // Orders the shapes by priority. Returns true if any has another than 0.
  bool rank(const RolePriorities& role, std::optional<Priority> framework);

  [[nodiscard]] bool wants() const { return wanted_ > 0 && open_ < kOpenMax; }
  // The copies of the shape that can be offered now.
  [[nodiscard]] std::uint32_t due(const ShapeEntry& shape) const {
    return std::min(shape.wanted(), kOpenMax - open_);
  }
  [[nodiscard]] PreferredPlacement placement() const { return placement_; }
  [[nodiscard]] std::uint32_t offer_copies_max() const { return offer_copies_max_; }
  [[nodiscard]] std::vector<ShapeEntry>& shapes() { return shapes_; }

  // The first shape that is wanted and not stuck. Null if there is none.
  [[nodiscard]] ShapeEntry* next();
  void loosen(ShapeEntry& shape);  // It is no longer stuck.

  void offer(ShapeEntry& shape, std::uint32_t copies);  // They must be due.
  void settle(const SettledCopies& copies);

  // Null if there is no such shape. `guess` is its likely index.
  [[nodiscard]] ShapeEntry* find(const Text& name, std::size_t guess);

 private:
  std::vector<ShapeEntry> shapes_;
  std::vector<ShapeEntry> next_shapes_;   // Kept to reuse its memory.
  Lookup<Text, std::uint32_t> places_;    // Of `shapes_`, by name. Empty until it is needed.
  Lookup<Text, std::uint32_t> unlisted_;  // Offered copies of shapes that `shapes_` lacks.
  std::uint64_t wanted_ = 0;              // The sum over all shapes.
  std::uint32_t open_ = 0;                // The offered copies of all shapes, listed or not.
  std::size_t next_ = 0;                  // Shapes before it are stuck or not wanted.
  PreferredPlacement placement_ = PreferredPlacement::Pack;
  std::uint32_t offer_copies_max_ = 0;
};

}  // namespace meseta
