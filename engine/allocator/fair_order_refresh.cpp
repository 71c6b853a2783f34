#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <tuple>
#include <utility>

#include "engine/allocator/fair_order.hpp"
#include "engine/base/int128.hpp"

namespace meseta {

namespace {

// If more siblings than this must be repositioned, the whole list is sorted instead of moving each
// sibling.
constexpr std::uint32_t kMovingMax = 8;

// If at most this many clients are eligible, the first one is found by comparing them directly
// instead of by walking the tree.
constexpr std::uint32_t kFewEligible = 8;

// The first child of a node is found by a linear scan at most this many times after a change of the
// cluster's totals. After that, the children are sorted.
constexpr std::uint32_t kScansMax = 4;

// Compares two ratios. Most siblings have equal weights, and in that case each side of the
// comparison needs only one multiplication.
std::weak_ordering compare_ratios(const Ratio& a, const Ratio& b) {
  if (a.weight_milli != b.weight_milli) return a <=> b;
  return Int128{a.part} * b.whole <=> Int128{b.part} * a.whole;
}

}  // namespace

// Returns true if the node needs no sorting, because it has no active client or is the only child
// of its parent that has one.
bool FairOrder::needs_no_order(const Node& node) const {
  return node.active == 0 || nodes_[node.parent].order.size() <= 1;
}

void FairOrder::update_share_totals() {
  if (share_totals_version_ == totals_version_) return;
  share_totals_version_ = totals_version_;
  share_totals_.set(totals_);
  if (policy_ != nullptr) policy_totals_ = share_totals_.counted();
}

void FairOrder::update_key(Index index) {
  Key& key = keys_[index];
  const DominantShare dominant = share_totals_.dominant(held_[index]);
  key.share.part = dominant.part;
  key.share.whole = dominant.whole;
  if (policy_ != nullptr) update_rank(index);
}

void FairOrder::update_rank(Index index) {
  const Node& node = nodes_[index];
  const bool leaf = node.client != kNoSlot;
  const DominantShare& share = keys_[index].share;
  ranks_[index] =
      policy_->rank_client({.role = nodes_[leaf ? nodes_[node.parent].parent : index].name.view(),
                            .framework = leaf ? &names_[node.client] : nullptr,
                            .weight_milli = share.weight_milli,
                            .held = held_[index],
                            .cluster = policy_totals_,
                            .share = {share.part, share.whole, share.weight_milli}});
  for (std::size_t key = rank_keys_; key < Rank::kKeys; ++key) {
    if (ranks_[index].keys[key].part != 0) rank_keys_ = key + 1;
  }
}

bool FairOrder::before(Index a, Index b) const {
  if (policy_ == nullptr) return keys_[a] < keys_[b];
  for (std::size_t key = 0; key < rank_keys_; ++key) {
    const auto order = compare_ratios(ranks_[a].keys[key], ranks_[b].keys[key]);
    if (order != 0) return order < 0;
  }
  return std::tie(keys_[a].granted, keys_[a].rank) < std::tie(keys_[b].granted, keys_[b].rank);
}

void FairOrder::insert(Index index) {
  std::vector<Index>& order = nodes_[nodes_[index].parent].order;
  const auto at = std::lower_bound(order.begin(), order.end(), index,
                                   [&](Index a, Index b) { return before(a, b); });
  order.insert(at, index);
}

bool FairOrder::in_order(const std::vector<Index>& nodes) const {
  return std::is_sorted(nodes.begin(), nodes.end(), [&](Index a, Index b) { return before(a, b); });
}

// Sorts the parent's active children by name. This is already the correct order if their shares and
// latest grants are all equal, for example before any task runs.
void FairOrder::list_by_name(Node& parent) const {
  const std::vector<Index>& all = parent.by_name;
  if (parent.order.size() == all.size()) {
    std::copy(all.begin(), all.end(), parent.order.begin());
  } else {
    std::copy_if(all.begin(), all.end(), parent.order.begin(),
                 [&](Index i) { return nodes_[i].active > 0; });
  }
}

void FairOrder::sort(Node& parent) {
  list_by_name(parent);
  if (in_order(parent.order)) return;
  std::sort(parent.order.begin(), parent.order.end(),
            [&](Index a, Index b) { return before(a, b); });
}

// Returns the node's children that have active clients, in the order in which they are served. If
// the cluster's totals have changed, first recomputes the children's shares.
const std::vector<FairOrder::Index>& FairOrder::order_of(Index index) {
  Node& parent = nodes_[index];
  if (is_order_current(parent)) return parent.order;
  const bool first = parent.ordered_for == 0;
  parent.ordered_for = totals_version_;
  if (parent.order.size() <= 1) return parent.order;
  update_share_totals();
  if (first) list_by_name(parent);
  bool sorted = true;
  Index last = parent.order.front();
  update_key(last);
  for (const Index i : std::span(parent.order).subspan(1)) {
    update_key(i);
    sorted = sorted && before(last, i);
    last = i;
  }
  if (drop_failed_policy()) return order_of(index);
  // A change of the totals rarely changes the order, so sorting can usually be skipped.
  if (!sorted) sort(parent);
  return parent.order;
}

// If the module's policy has failed, stops using it and returns true. All siblings are then ordered
// again, by their shares.
bool FairOrder::drop_failed_policy() {
  if (policy_ == nullptr || policy_->decisions().rank_client) return false;
  policy_ = nullptr;
  ++totals_version_;
  return true;
}

void FairOrder::refresh() {
  if (!dirty_.empty()) move_dirty();
  drop_failed_policy();
}

void FairOrder::move_dirty() {
  std::erase_if(dirty_, [&](Index i) {
    const Node& node = nodes_[i];
    keys_[i].dirty = !needs_no_order(node) && is_order_current(nodes_[node.parent]);
    if (!keys_[i].dirty) return true;
    ++nodes_[node.parent].moving;
    update_key(i);
    return false;
  });
  for (const Index i : dirty_) {
    Node& parent = nodes_[nodes_[i].parent];
    if (parent.moving > kMovingMax) continue;
    parent.order.erase(std::find(parent.order.begin(), parent.order.end(), i));
  }
  for (const Index i : dirty_) {
    Node& parent = nodes_[nodes_[i].parent];
    keys_[i].dirty = false;
    if (parent.moving > kMovingMax) {
      if (!in_order(parent.order)) sort(parent);
      parent.moving = 0;
    } else if (parent.moving > 0) {
      insert(i);
    }
  }
  for (const Index i : dirty_) nodes_[nodes_[i].parent].moving = 0;
  dirty_.clear();
}

// Returns true if leaf `a` comes before leaf `b` in the order. The two leaves must be different.
bool FairOrder::precedes(Index a, Index b) {
  while (nodes_[a].depth > nodes_[b].depth) a = nodes_[a].parent;
  while (nodes_[b].depth > nodes_[a].depth) b = nodes_[b].parent;
  while (nodes_[a].parent != nodes_[b].parent) {
    a = nodes_[a].parent;
    b = nodes_[b].parent;
  }
  // Sorting all siblings here means that the policy is called only once for each sibling.
  if (policy_ != nullptr) order_of(nodes_[a].parent);
  if (is_order_current(nodes_[nodes_[a].parent])) return before(a, b);
  update_share_totals();
  update_key(a);
  update_key(b);
  return before(a, b);
}

// Returns the first child of `parent` that may have an eligible client, without sorting the
// children. To save time, the scan looks at the dominant resource of the best child so far. A child
// with the same weight that holds more of this resource must have a larger share, so its share is
// not computed.
FairOrder::Index FairOrder::least_child(const Node& parent, const Bits& eligible) {
  update_share_totals();
  Index best = kNoSlot;
  std::optional<KnownName> dominant;
  for (const Index i : parent.order) {
    const Key& key = keys_[i];
    if (dominant && key.share.weight_milli == keys_[best].share.weight_milli) {
      const Key& first = keys_[best];
      const std::int64_t part = held_[i].get(*dominant).milli;
      if (part > first.share.part) continue;
      const bool loses_tie = std::tie(first.granted, first.rank) < std::tie(key.granted, key.rank);
      if (part == first.share.part && loses_tie) continue;
    }
    if (key.sole != kNoSlot && !eligible.test(key.sole)) continue;
    update_key(i);
    if (best != kNoSlot && !before(i, best)) continue;
    best = i;
    dominant = share_totals_.name_of(key.share, held_[i]);
  }
  return best;
}

ClientSlot FairOrder::first_below(Index index, const Bits& eligible) {
  const auto first_in = [&](Index child) {
    const ClientSlot client = keys_[child].sole;
    if (client == kNoSlot) return first_below(child, eligible);
    return eligible.test(client) ? client : kNoSlot;
  };
  Node& parent = nodes_[index];
  if (!is_order_current(parent) && parent.order.size() > 1 && policy_ == nullptr) {
    if (std::exchange(parent.scanned_for, totals_version_) != totals_version_) parent.scans = 0;
    if (++parent.scans <= kScansMax) {
      const Index child = least_child(parent, eligible);
      if (child == kNoSlot) return kNoSlot;
      if (const ClientSlot client = first_in(child); client != kNoSlot) return client;
    }
  }
  for (const Index child : order_of(index)) {
    if (const ClientSlot client = first_in(child); client != kNoSlot) return client;
  }
  return kNoSlot;
}

// Returns the first client below the node for which `accept(client)` is true, or kNoSlot if there
// is none.
template <class Accept>
ClientSlot FairOrder::walk(Index index, Accept&& accept) {
  for (const Index i : order_of(index)) {
    const ClientSlot client = keys_[i].sole;
    if (client == kNoSlot) {
      const ClientSlot found = walk(i, accept);
      if (found != kNoSlot) return found;
    } else if (accept(client)) {
      return client;
    }
  }
  return kNoSlot;
}

ClientSlot FairOrder::first_of(const Bits& eligible) {
  if (eligible.count() > kFewEligible) return first_below(kRoot, eligible);
  ClientSlot first = kNoSlot;
  eligible.for_each([&](ClientSlot client) {
    if (first == kNoSlot || precedes(leaves_[client], leaves_[first])) first = client;
  });
  return first;
}

// Implements first_taken() for a few eligible clients. It repeatedly selects the first remaining
// client instead of sorting, because the very first client usually takes the offer.
ClientSlot FairOrder::first_taken_of_few(const Bits& eligible, Taker take) {
  std::array<ClientSlot, kFewEligible> left{};
  std::size_t count = 0;
  eligible.for_each([&](ClientSlot client) { left[count++] = client; });
  for (; count > 0; --count) {
    ClientSlot& first = *std::min_element(
        left.begin(), left.begin() + static_cast<std::ptrdiff_t>(count),
        [&](ClientSlot a, ClientSlot b) { return precedes(leaves_[a], leaves_[b]); });
    if (take(first)) return first;
    first = left[count - 1];
  }
  return kNoSlot;
}

ClientSlot FairOrder::first_taken(const Bits& eligible, Taker take) {
  std::uint32_t left = eligible.count();
  if (left <= kFewEligible) return first_taken_of_few(eligible, take);
  const ClientSlot first = first_below(kRoot, eligible);
  if (take(first)) return first;
  --left;
  ClientSlot taken = kNoSlot;
  // The walk stops when a client takes the offer, or after the last eligible client.
  walk(kRoot, [&](ClientSlot client) {
    if (client == first || !eligible.test(client)) return false;
    if (take(client)) taken = client;
    return taken != kNoSlot || --left == 0;
  });
  return taken;
}

}  // namespace meseta
