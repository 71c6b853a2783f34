#include "engine/allocator/fair_order.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

// FairKey::rank orders siblings by name. The values are spaced kRankStep apart around kRankMiddle,
// which leaves unused values for new siblings at both ends.
constexpr std::uint64_t kRankStep = std::uint64_t{1} << 31U;
constexpr std::uint64_t kRankMiddle = std::uint64_t{1} << 63U;

}  // namespace

void ShareTotals::set(const Quantities& totals) {
  known_count_ = 0;
  others_.clear();
  totals.for_each([&](const ResourceName& name, Quantity quantity) {
    if (std::find(excluded_.begin(), excluded_.end(), name) != excluded_.end()) return;
    if (name.is_known()) {
      known_[known_count_++] = {name.known(), quantity.milli};
    } else {
      others_.push_back({name, quantity});
    }
  });
}

Quantities ShareTotals::counted() const {
  Quantities totals;
  for (std::size_t i = 0; i < known_count_; ++i) totals.add(known_[i].name, {known_[i].whole});
  for (const Quantities::Amount& total : others_) totals.add(total.name, total.quantity);
  return totals;
}

FairOrder::FairOrder(const std::vector<RoleWeight>& weights, std::vector<ResourceName> excluded,
                     PolicyInForce* policy)
    : share_totals_(std::move(excluded)),
      nodes_(1),
      keys_(1),
      held_(1),
      policy_(policy != nullptr && policy->decisions().rank_client ? policy : nullptr) {
  for (const RoleWeight& weight : weights) set_weight(weight.role, weight.weight_milli);
}

FairOrder::Index FairOrder::make_node(Index parent, Text name, FrameworkId framework) {
  Index index;
  if (spare_.empty()) {
    index = static_cast<Index>(nodes_.size());
    nodes_.emplace_back();
    keys_.emplace_back();
    held_.emplace_back();
    if (policy_ != nullptr) ranks_.resize(nodes_.size());
  } else {
    index = spare_.back();
    spare_.pop_back();
    nodes_[index] = Node{};
    // A freed node may still be listed in `dirty_`. Keep its flag, so that this list entry serves
    // for the new node.
    keys_[index] = Key{.dirty = keys_[index].dirty};
    held_[index] = Quantities{};
  }
  Node& node = nodes_[index];
  node.name = std::move(name);
  node.framework = framework;
  node.parent = parent;
  node.depth = nodes_[parent].depth + 1;
  rank(index);
  return index;
}

// Inserts the node into its parent's list of children by name, and gives it a FairKey::rank between
// the ranks of its neighbors. The siblings are renumbered only if no unused value is left there.
void FairOrder::rank(Index index) {
  Node& parent = nodes_[nodes_[index].parent];
  std::vector<Index>& siblings = parent.by_name;
  const auto named_before = [&](Index a, Index b) {
    const auto by_name = nodes_[a].name <=> nodes_[b].name;
    return by_name != 0 ? by_name < 0 : nodes_[a].framework < nodes_[b].framework;
  };
  auto from = siblings.begin();
  auto to = siblings.end();
  // Names are often numbered, so the new name usually belongs directly after the most recently
  // added name. Try that position first.
  if (parent.latest < siblings.size()) {
    const auto latest = from + parent.latest;
    if (named_before(index, *latest)) {
      to = latest;
    } else {
      from = std::next(latest);
      if (from != to && named_before(index, *from)) to = from;
    }
  }
  const auto at = std::lower_bound(from, to, index, named_before);
  parent.latest = static_cast<std::uint32_t>(at - siblings.begin());
  const bool first = at == siblings.begin();
  const bool last = at == siblings.end();
  const std::uint64_t low = first ? 0 : keys_[*std::prev(at)].rank;
  const std::uint64_t high = last ? UINT64_MAX : keys_[*at].rank;
  // At either end of the list, advance by at most kRankStep instead of halving the gap, because
  // names are often added in sorted order.
  std::uint64_t gap = (high - low) / 2;
  if (first != last) gap = std::min(gap, kRankStep);
  keys_[index].rank = last ? low + gap : high - gap;
  siblings.insert(at, index);
  if (gap == 0) renumber_ranks(parent);
}

void FairOrder::renumber_ranks(const Node& parent) {
  std::uint64_t rank = kRankMiddle - parent.by_name.size() / 2 * kRankStep;
  for (const Index i : parent.by_name) keys_[i].rank = rank += kRankStep;
}

// Removes a node that has no children, and then each ancestor that is left without children.
void FairOrder::unlink(Index index) {
  while (index != kRoot && nodes_[index].by_name.empty()) {
    Node& node = nodes_[index];
    Node& parent = nodes_[node.parent];
    if (parent.own == index) {
      parent.own = kNoSlot;
    } else if (node.client == kNoSlot) {
      roles_.erase(node.name);
    }
    parent.by_name.erase(
        std::lower_bound(parent.by_name.begin(), parent.by_name.end(), keys_[index].rank,
                         [&](Index i, std::uint64_t sought) { return keys_[i].rank < sought; }));
    node.name = Text{};
    spare_.push_back(index);
    index = node.parent;
  }
}

FairOrder::Index FairOrder::role_node(const Text& role) {
  if (role.empty()) return kRoot;
  if (const Index* const found = roles_.find(role)) return *found;
  const Index index = make_node(role_node(Text(parent(role.view()))), role);
  roles_.insert(role, index);
  keys_[index].share.weight_milli = weight_of(nodes_[index]);
  return index;
}

FairOrder::Index FairOrder::frameworks_node(const Text& role) {
  const Index above = role_node(role);
  if (nodes_[above].own == kNoSlot) {
    const Index own = make_node(above, Text(role.str() + "/."));
    nodes_[above].own = own;
  }
  return nodes_[above].own;
}

std::int64_t FairOrder::weight_of(const Node& node) const {
  const std::int64_t* const weight = weights_.find(node.name);
  return weight == nullptr ? kWeightMilliDefault : *weight;
}

void FairOrder::add(ClientSlot client, const Text& role, const Text& name, FrameworkId framework) {
  const Index leaf = make_node(frameworks_node(role), name, framework);
  nodes_[leaf].client = client;
  if (leaves_.size() <= client) leaves_.resize(client + 1, kNoSlot);
  leaves_[client] = leaf;
  rename(client, name);
}

void FairOrder::rename(ClientSlot client, const Text& name) {
  if (policy_ == nullptr) return;
  names_.resize(leaves_.size());
  names_[client] = name;
  mark_dirty(leaves_[client]);
}

void FairOrder::remove(ClientSlot client) {
  const Index leaf = leaves_[client];
  CHECK(held_[leaf].empty());
  set_active(client, false);
  unlink(leaf);
  leaves_[client] = kNoSlot;
}

void FairOrder::set_active(ClientSlot client, bool active) {
  const Index leaf = leaves_[client];
  if ((nodes_[leaf].active > 0) == active) return;
  for (Index i = leaf; i != kRoot; i = nodes_[i].parent) {
    nodes_[i].active += active ? 1 : UINT32_MAX;
    keys_[i].sole = active && nodes_[i].active == 1 ? client : kNoSlot;
    if (active && nodes_[i].active == 1) list(i);
    if (!active && nodes_[i].active == 0) unlist(i);
    recount(i);
  }
}

void FairOrder::list(Index index) {
  const Index parent = nodes_[index].parent;
  std::vector<Index>& order = nodes_[parent].order;
  order.push_back(index);
  if (order.size() == 1) return;
  mark_dirty(index);
  if (order.size() > 2) return;
  // The first node had no siblings in the order before this call, so its key was not kept up to
  // date.
  mark_dirty(order.front());
  recount(order.front());
}

void FairOrder::unlist(Index index) {
  const Index parent = nodes_[index].parent;
  std::vector<Index>& order = nodes_[parent].order;
  order.erase(std::find(order.begin(), order.end(), index));
  if (order.size() == 1) recount(order.front());
}

void FairOrder::recount(Index index) {
  Node& node = nodes_[index];
  const bool contested = node.active > 1 && nodes_[node.parent].order.size() > 1;
  if (contested == node.contested) return;
  node.contested = contested;
  contested_ += contested ? 1 : UINT32_MAX;
}

void FairOrder::set_blocked(ClientSlot client, bool blocked) {
  Node& leaf = nodes_[leaves_[client]];
  if (leaf.blocked == blocked) return;
  leaf.blocked = blocked;
  const Quantities& holdings = held(client);
  if (holdings.empty()) return;
  for (Index i = leaf.parent; i != kRoot; i = nodes_[i].parent) {
    if (blocked) {
      held_[i] -= holdings;
    } else {
      held_[i] += holdings;
    }
    mark_dirty(i);
  }
}

bool FairOrder::blocked(ClientSlot client) const { return nodes_[leaves_[client]].blocked; }

// Records that the node's share or latest grant has changed, so that refresh() updates the node's
// position in the order.
void FairOrder::mark_dirty(Index index) {
  const Node& node = nodes_[index];
  if (keys_[index].dirty || needs_no_order(node) || !is_order_current(nodes_[node.parent])) return;
  keys_[index].dirty = true;
  dirty_.push_back(index);
}

void FairOrder::grant(ClientSlot client, const Quantities& scalars) {
  ++grants_;
  for (Index i = leaves_[client]; i != kRoot; i = nodes_[i].parent) {
    keys_[i].granted = grants_;
    mark_dirty(i);
  }
  charge(client, scalars);
}

// Applies `change` to the resources of the client's leaf. Unless the client is blocked, also
// applies it to the resources of all the leaf's ancestors.
template <class Change>
void FairOrder::change_held(ClientSlot client, Change&& change) {
  const Index leaf = leaves_[client];
  const Index end = nodes_[leaf].blocked ? nodes_[leaf].parent : kRoot;
  for (Index i = leaf; i != end; i = nodes_[i].parent) {
    change(held_[i]);
    mark_dirty(i);
  }
}

void FairOrder::charge(ClientSlot client, const Quantities& scalars) {
  change_held(client, [&](Quantities& amounts) { amounts += scalars; });
}

void FairOrder::discharge(ClientSlot client, const Quantities& scalars) {
  CHECK(held(client).contains(scalars));
  change_held(client, [&](Quantities& amounts) { amounts -= scalars; });
}

const Quantities& FairOrder::held(ClientSlot client) const { return held_[leaves_[client]]; }

std::uint32_t FairOrder::role_of(ClientSlot client) const { return nodes_[leaves_[client]].parent; }

void FairOrder::set_totals(const Quantities& totals) {
  totals_ = totals;
  ++totals_version_;
}

void FairOrder::set_weight(const Text& role, std::int64_t weight_milli) {
  CHECK(weight_milli >= kWeightMilliMin && weight_milli <= kWeightMilliMax);
  weights_[role] = weight_milli;
  const Index* const index = roles_.find(role);
  if (index == nullptr) return;
  keys_[*index].share.weight_milli = weight_milli;
  mark_dirty(*index);
}

// A shared volume counts for each client that holds it, and once for each role above.
// Calls `change(held)` for the client's leaf. Unless the client is blocked, also calls it for each
// node above for which `counts(holders)` is true, where `holders` is the number of clients below
// the node that hold the volume and are not blocked.
template <class Counts, class Change>
void FairOrder::change_shared(ClientSlot client, std::uint32_t volume, Counts&& counts,
                              Change&& change) {
  const Index leaf = leaves_[client];
  const auto apply = [&](Index i) {
    change(held_[i]);
    mark_dirty(i);
  };
  apply(leaf);
  if (nodes_[leaf].blocked) return;
  for (Index i = nodes_[leaf].parent; i != kRoot; i = nodes_[i].parent) {
    const std::uint64_t key = (std::uint64_t{volume} << 32U) | i;
    std::uint32_t& holders = sharers_[key];
    if (counts(holders)) apply(i);
    if (holders == 0) sharers_.erase(key);
  }
}

void FairOrder::charge_shared(ClientSlot client, std::uint32_t volume, const Quantities& scalars) {
  change_shared(
      client, volume, [](std::uint32_t& holders) { return ++holders == 1; },
      [&](Quantities& held) { held += scalars; });
}

void FairOrder::discharge_shared(ClientSlot client, std::uint32_t volume,
                                 const Quantities& scalars) {
  CHECK(held(client).contains(scalars));
  change_shared(
      client, volume, [](std::uint32_t& holders) { return --holders == 0; },
      [&](Quantities& held) { held -= scalars; });
}

}  // namespace meseta
