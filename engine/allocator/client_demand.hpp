// ClientDemand holds the demand of one client, and counts the copies of each shape that are in the
// client's outstanding offers.
//
// For each shape, the client wants `count - offered` more copies. Offered copies are counted by the
// shape's name even while the current demand has no such shape, because a later demand may have the
// shape again. All outstanding offers of a client together have at most kOpenMax copies, which
// limits the duration of an allocation run and the size of the resulting message.
//
// A shape becomes "stuck" when a search finds no agent for it. The shape stays stuck until an agent
// changes. This keeps each run from searching again for a shape that fits nowhere.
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
    NoRoom,  // No agent has enough free capacity, so only a change on an agent can help.
    // An agent may have enough free capacity, but a limit, a filter or a recent partial offer
    // (turns.hpp) prevents the offer.
    HeldBack,
  };

  Ref<DemandShape> shape;
  // The shape's compiled constraints. Null if the shape has none.
  std::shared_ptr<ConstraintFilter> constraints;
  std::uint32_t count = 0;
  std::uint32_t offered = 0;
  Stuck stuck = Stuck::No;
  // During an allocation run, the agents on which the next copies will be offered. The last element
  // is used first.
  std::vector<AgentSlot> agents;
  // The shape's effective priority, which also depends on its framework and its role.
  Priority priority = 0;
  std::uint32_t place = 0;  // The shape's index in the demand as the framework sent it.

  [[nodiscard]] std::uint32_t wanted() const { return count > offered ? count - offered : 0; }
};

class ClientDemand {
 public:
  static constexpr std::uint32_t kOpenMax = 100'000;

  // Replaces the demand. If a constraint is invalid, returns an error and leaves the old demand
  // unchanged.
  [[nodiscard]] Result<void> set(const RoleDemand& demand, TextMatchers& matchers);
  void clear();
  // Computes the effective priority of each shape and sorts the shapes, highest priority first.
  // Returns true if any shape has a priority other than 0.
  bool rank(const RolePriorities& role, std::optional<Priority> framework);

  [[nodiscard]] bool wants() const { return wanted_ > 0 && open_ < kOpenMax; }
  // Returns how many more copies of the shape can be offered at present.
  [[nodiscard]] std::uint32_t due(const ShapeEntry& shape) const {
    return std::min(shape.wanted(), kOpenMax - open_);
  }
  [[nodiscard]] PreferredPlacement placement() const { return placement_; }
  [[nodiscard]] std::uint32_t offer_copies_max() const { return offer_copies_max_; }
  [[nodiscard]] std::vector<ShapeEntry>& shapes() { return shapes_; }

  // Returns the first shape that needs more copies and is not marked as stuck, or null if there is
  // none.
  [[nodiscard]] ShapeEntry* next();
  // Marks the shape as not stuck, so that the allocator searches an agent for it again.
  void loosen(ShapeEntry& shape);

  // Records that `copies` copies of the shape are offered. `copies` must not exceed due(shape).
  void offer(ShapeEntry& shape, std::uint32_t copies);
  void settle(const SettledCopies& copies);

  // Returns the shape with this name, or null if there is none. `guess` is the index in shapes()
  // that is tried first.
  [[nodiscard]] ShapeEntry* find(const Text& name, std::size_t guess);

 private:
  std::vector<ShapeEntry> shapes_;
  // Scratch space for set(). It is a member so that its memory is reused.
  std::vector<ShapeEntry> next_shapes_;
  // Maps a shape's name to its index in `shapes_`. Empty until find() needs it.
  Lookup<Text, std::uint32_t> places_;
  // The number of offered copies, by name, for shapes that are not in the current demand.
  Lookup<Text, std::uint32_t> unlisted_;
  std::uint64_t wanted_ = 0;  // The sum of ShapeEntry::wanted() over all shapes.
  // The number of copies in outstanding offers, including the copies in `unlisted_`.
  std::uint32_t open_ = 0;
  // The index in `shapes_` at which next() starts. All earlier shapes are stuck or need no more
  // copies.
  std::size_t next_ = 0;
  PreferredPlacement placement_ = PreferredPlacement::Pack;
  std::uint32_t offer_copies_max_ = 0;
};

}  // namespace meseta
