// FairNode is the record of a role or a client in FairOrder.
//
// The data for comparing siblings is in FairKey, which fits in one cache line.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/allocator/share.hpp"
#include "engine/allocator/taker.hpp"
#include "engine/base/id.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/text.hpp"

namespace meseta {

using FairIndex = std::uint32_t;

struct FairNode {
  Text name;              // The path of the role, that path with `/.`, or the framework's name.
  FrameworkId framework;  // Set for leaves.
  ClientSlot client = kNoSlot;
  FairIndex parent = kNoSlot;
  FairIndex own = kNoSlot;  // The virtual child of a role.
  std::uint32_t depth = 0;
  std::uint32_t active = 0;  // The number of active clients in the subtree.
  std::uint32_t moving = 0;  // During refresh(): how many entries of `order` are misplaced.
  std::uint32_t latest = 0;  // The index in `by_name` of the latest child, unless one has left.
  std::uint64_t ordered_for = 0;   // The value of `totals_set_` when `order` was made. 0: never.
  bool blocked = false;            // Set for leaves.
  bool contested = false;          // It has a sibling in the order and two active clients below.
  std::vector<FairIndex> by_name;  // All children.
  std::vector<FairIndex> order;    // Children with active clients. See FairOrder::order_of().
  std::uint64_t scanned_for = 0;   // The value of `totals_set_` for which `scans` counts.
  std::uint32_t scans = 0;         // How often the first child was found without the order.
};

struct FairKey {
  DominantShare share;
  std::uint64_t granted = 0;  // The number of its latest grant. 0 if it had none.
  std::uint64_t rank = 0;     // Orders siblings by name, then by framework.
  ClientSlot sole = kNoSlot;  // The only active client of the subtree, if there is one and known.
  bool dirty = false;         // Its place in the order must be updated.

  friend bool operator<(const FairKey& a, const FairKey& b) {
    if (const auto by_share = a.share <=> b.share; by_share != 0) return by_share < 0;
    if (a.granted != b.granted) return a.granted < b.granted;
    return a.rank < b.rank;
  }
};

static_assert(sizeof(FairKey) <= 64);

}  // namespace meseta
