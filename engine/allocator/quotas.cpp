#include "engine/allocator/quotas.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

Quotas::Quotas() : nodes_(1) {
  // The root counts as a role with a quota, so that a search for the nearest ancestor with a quota
  // ends at the root.
  nodes_[kRoot].has_quota = true;
}

Quotas::Index Quotas::node_of(const Text& role) {
  if (role.empty()) return kRoot;
  if (const Index* const found = roles_.find(role)) return *found;
  const Index parent = node_of(Text(meseta::parent(role.view())));
  Index index;
  if (spare_.empty()) {
    index = static_cast<Index>(nodes_.size());
    nodes_.emplace_back();
  } else {
    index = spare_.back();
    spare_.pop_back();
  }
  Node& node = nodes_[index];
  node.role = role;
  node.parent = parent;
  node.above = covering(parent);
  node.place = static_cast<std::uint32_t>(nodes_[parent].children.size());
  nodes_[parent].children.push_back(index);
  roles_.insert(role, index);
  return index;
}

// Removes the role's node if nothing uses it, and then each ancestor that becomes unused.
void Quotas::prune(Index index) {
  while (index != kRoot) {
    const Node& node = nodes_[index];
    if (node.holders > 0 || node.has_quota || !node.children.empty() || !node.reserved.empty()) {
      return;
    }
    const Index parent = node.parent;
    std::vector<Index>& siblings = nodes_[parent].children;
    siblings[node.place] = siblings.back();
    nodes_[siblings.back()].place = node.place;
    siblings.pop_back();
    roles_.erase(node.role);
    nodes_[index] = Node{};
    spare_.push_back(index);
    index = parent;
  }
}

RoleSlot Quotas::hold(const Text& role) {
  const Index index = node_of(role);
  ++nodes_[index].holders;
  return index;
}

void Quotas::drop(RoleSlot role) {
  Node& node = nodes_[role];
  CHECK(node.holders > 0);
  if (--node.holders > 0) return;
  CHECK(node.charged.empty());
  prune(role);
}

// Recomputes the need of a role with a quota, and updates the sum in the nearest ancestor with a
// quota. Returns true if the need changed.
bool Quotas::update_need(Index index) {
  if (!unlent_.empty()) update_unlent_need(index);
  Node& node = nodes_[index];
  const Quantities need = (node.quota.guarantee - node.consumed).max(node.below);
  if (need == node.need) return false;
  Quantities& sum = nodes_[node.above].below;
  sum -= node.need;
  sum += need;
  node.need = need;
  return true;
}

void Quotas::update_unlent_need(Index index) {
  const Node& node = nodes_[index];
  UnlentNeed& kept = unlent_[index];
  unlent_[node.above].below -= kept.need;
  kept.need = kept.lent ? kept.below : (node.quota.guarantee - node.consumed).max(kept.below);
  unlent_[node.above].below += kept.need;
}

void Quotas::lend(std::span<const Text> roles) {
  unlent_.clear();
  if (roles.empty()) return;
  unlent_.resize(nodes_.size());
  for (const Text& role : roles) unlent_[*roles_.find(role)].lent = true;
  // Go through the roles in reverse order of their names, so that sub-roles come before their
  // parents.
  for (auto at = by_role_.rbegin(); at != by_role_.rend(); ++at) update_unlent_need(at->second);
}

bool Quotas::lends(const Text& role) const {
  const auto found = by_role_.find(role);
  return !unlent_.empty() && found != by_role_.end() && unlent_[found->second].lent;
}

void Quotas::charge(RoleSlot role, const Quantities& scalars) {
  nodes_[role].charged += scalars;
  for (Index i = covering(role); i != kRoot; i = nodes_[i].above) {
    nodes_[i].consumed += scalars;
    update_need(i);
  }
}

void Quotas::discharge(RoleSlot role, const Quantities& scalars) {
  CHECK(nodes_[role].charged.contains(scalars));
  nodes_[role].charged -= scalars;
  for (Index i = covering(role); i != kRoot; i = nodes_[i].above) {
    nodes_[i].consumed -= scalars;
    update_need(i);
  }
}

void Quotas::reserve(const Text& role, const Quantities& scalars) {
  if (scalars.empty()) return;
  const Index index = node_of(role);
  nodes_[index].reserved += scalars;
  for (Index i = covering(index); i != kRoot; i = nodes_[i].above) {
    nodes_[i].consumed += scalars;
    update_need(i);
  }
}

void Quotas::unreserve(const Text& role, const Quantities& scalars) {
  if (scalars.empty()) return;
  const Index* const index = roles_.find(role);
  CHECK(index != nullptr && nodes_[*index].reserved.contains(scalars));
  nodes_[*index].reserved -= scalars;
  for (Index i = covering(*index); i != kRoot; i = nodes_[i].above) {
    nodes_[i].consumed -= scalars;
    update_need(i);
  }
  prune(*index);
}

void Quotas::set(const Text& role, Quota quota) {
  const bool removed = quota.empty();
  if (removed && find(role) == nullptr) return;
  const Index index = node_of(role);
  if (!nodes_[index].has_quota) cover(index);
  unlent_.clear();
  if (nodes_[index].quota.has_amounts()) --with_amounts_;
  if (quota.has_amounts()) ++with_amounts_;
  nodes_[index].quota = std::move(quota);
  for (Index i = index; i != kRoot && update_need(i); i = nodes_[i].above) {
  }
  if (removed) uncover(index);
}

// Calls `visit(index)` for the descendants of a role. A descendant with a quota is visited, but the
// roles below that descendant are not.
template <class Visit>
void Quotas::for_each_in_region(Index index, Visit&& visit) const {
  std::vector<Index> left = nodes_[index].children;
  while (!left.empty()) {
    const Index next = left.back();
    left.pop_back();
    visit(next);
    if (nodes_[next].has_quota) continue;
    left.insert(left.end(), nodes_[next].children.begin(), nodes_[next].children.end());
  }
}

// Gives the role an empty quota, and links it between the nearest quotas above and below it. The
// sums of its ancestors do not change.
void Quotas::cover(Index index) {
  Node& node = nodes_[index];
  node.consumed = node.charged + node.reserved;
  for_each_in_region(index, [&](Index i) {
    Node& lower = nodes_[i];
    lower.above = index;
    node.consumed += lower.has_quota ? lower.consumed : lower.charged + lower.reserved;
    if (lower.has_quota) node.below += lower.need;
  });
  node.need = node.below;
  node.has_quota = true;
  by_role_.emplace(node.role, index);
}

// Removes the role's quota, which must already be empty, and links the quotas below the role to the
// nearest quota above it.
void Quotas::uncover(Index index) {
  Node& node = nodes_[index];
  for_each_in_region(index, [&](Index i) { nodes_[i].above = node.above; });
  node.has_quota = false;
  node.consumed = {};
  node.need = {};
  node.below = {};
  by_role_.erase(node.role);
  prune(index);
}

Quantities Quotas::unsatisfied(RoleSlot role) const {
  Quantities sum;
  for (Index i = covering(role); i != kRoot; i = nodes_[i].above) {
    sum += nodes_[i].need - nodes_[i].below;
  }
  return sum;
}

Quantities Quotas::own_headroom(RoleSlot role) const {
  if (unlent_.empty()) return unsatisfied(role);
  Quantities sum;
  for (Index i = covering(role); i != kRoot; i = nodes_[i].above)
    sum += unlent_[i].need - unlent_[i].below;
  return sum;
}

Quotas::Index Quotas::covering(const Text& role) const {
  if (by_role_.empty() || role.empty()) return kRoot;
  const Index* const index = roles_.find(role);
  return index != nullptr ? covering(*index) : covering(Text(parent(role.view())));
}

RolePriorities Quotas::priorities(const Text& role) const {
  std::optional<Priority> usual;
  std::optional<Priority> highest;
  // A default priority that is set at or below the nearest `priority_max` is always allowed.
  Priority least = kPriorityMin;
  for_each_over(role, [&](const Text&, const Quota& quota) {
    if (!usual) usual = quota.priority;
    if (highest) return;
    highest = quota.priority_max;
    least = std::max(least, quota.priority.value_or(least));
  });
  return {usual.value_or(0), std::max(least, highest.value_or(0))};
}

Quantities Quotas::headroom_used(RoleSlot role, const Quantities& grant) const {
  return grant.min(unsatisfied(role));
}

Limits Quotas::room(RoleSlot role) const {
  Limits least;
  for (Index i = covering(role); i != kRoot; i = nodes_[i].above) {
    if (nodes_[i].quota.limits.empty()) continue;
    least.lower(nodes_[i].quota.limits.without(nodes_[i].consumed));
  }
  return least;
}

Quantities Quotas::consumed(const Text& role) const {
  const Index* const index = roles_.find(role);
  if (index == nullptr) return {};
  const Node& node = nodes_[*index];
  if (node.has_quota) return node.consumed;
  Quantities sum = node.charged + node.reserved;
  for_each_in_region(*index, [&](Index i) {
    const Node& lower = nodes_[i];
    sum += lower.has_quota ? lower.consumed : lower.charged + lower.reserved;
  });
  return sum;
}

Quantities Quotas::need(const Text& role) const {
  const Index* const index = roles_.find(role);
  if (index == nullptr) return {};
  if (nodes_[*index].has_quota) return nodes_[*index].need;
  Quantities sum;
  for_each_in_region(*index, [&](Index i) {
    if (nodes_[i].has_quota) sum += nodes_[i].need;
  });
  return sum;
}

const Quota* Quotas::find(const Text& role) const {
  const auto found = by_role_.find(role);
  return found == by_role_.end() ? nullptr : &nodes_[found->second].quota;
}

}  // namespace meseta
