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
  // The role's path for a role, the path followed by `/.` for the group of a role's frameworks, or
  // the framework's name for a leaf.
  Text name;
  FrameworkId framework;  // The framework of a leaf. Unset for other nodes.
  ClientSlot client = kNoSlot;
  FairIndex parent = kNoSlot;
  // For a role, the virtual child (such as `eng/.`) that groups the role's own frameworks.
  FairIndex own = kNoSlot;
  std::uint32_t depth = 0;
  std::uint32_t active = 0;  // The number of active clients in the subtree.
  // During FairOrder::refresh(), the number of entries in `order` that must be repositioned.
  std::uint32_t moving = 0;
  // The index in `by_name` of the most recently added child. This is only a hint, because removing
  // a child does not update it.
  std::uint32_t latest = 0;
  // The value of FairOrder::totals_version_ when `order` was last sorted. 0 if `order` was never
  // sorted.
  std::uint64_t ordered_for = 0;
  bool blocked = false;  // True if the node is a leaf whose client is blocked.
  // True if the node has at least two active clients below it, and also has a sibling with an
  // active client.
  bool contested = false;
  std::vector<FairIndex> by_name;  // All children, sorted by name.
  // The children that have active clients, in the order in which they are served. Read this through
  // FairOrder::order_of(), which sorts it if needed.
  std::vector<FairIndex> order;
  std::uint64_t scanned_for =
      0;  // The value of FairOrder::totals_version_ to which `scans` refers.
  // How often the first child was found by a linear scan, without sorting `order`, since the
  // cluster's totals last changed.
  std::uint32_t scans = 0;
};

struct FairKey {
  DominantShare share;
  // The sequence number of the node's latest grant. 0 if the node has had no grant.
  std::uint64_t granted = 0;
  std::uint64_t rank = 0;  // A number that orders siblings by name, and then by framework id.
  // The only active client in the node's subtree. kNoSlot if there is not exactly one, or if it is
  // not known.
  ClientSlot sole = kNoSlot;
  bool dirty = false;  // True if the node's position among its siblings must be updated.

  friend bool operator<(const FairKey& a, const FairKey& b) {
    if (const auto by_share = a.share <=> b.share; by_share != 0) return by_share < 0;
    if (a.granted != b.granted) return a.granted < b.granted;
    return a.rank < b.rank;
  }
};

static_assert(sizeof(FairKey) <= 64);

}  // namespace meseta
