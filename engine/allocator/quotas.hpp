// Quotas is the table of the guarantees and limits of roles. It also tracks the resources that
// count against them.
//
// A quota applies to a role and all roles below it. For each resource it has a guarantee (default
// 0) and a limit (default none).
//
//     consumed(n)  the scalars offered or in use in n's subtree that are unreserved and
//                  non-revocable, and all reservations for the subtree, used or not
//     need(n)      max(guarantee(n) - consumed(n), sum of need over n's children)
//     owed         the sum of need over top-level roles
//     room(r)      min over r and all roles above it of limit - consumed, not below 0
//
// The effect of a grant in role r on these needs has a closed form. Let surplus(n) be the part of
// n's need that does not come from its children: need(n) - sum of need(children). A grant of x in r
// lowers need(r) by min(x, surplus(r)). If the grant lowers the need of a child by min(x, u), it
// lowers the need of the parent n by
//
//     surplus(n) = 0:  min(x, u)                as n needs only what its children need
//     otherwise:       min(x, u + surplus(n))   as the own need of n falls, too
//
// So unsatisfied(r) is the sum of surplus over r and all roles above r, and a grant of x in r uses
// exactly min(x, unsatisfied(r)) of the headroom. A grant to a sibling of r can satisfy a part of
// the same sum, so unsatisfied(r) must be computed again after each grant.
//
//  1. Roles without a quota are skipped: needs and consumption pass from a role with a quota to its
//     nearest ancestor with a quota. Updating a role's consumption takes a few nanoseconds for each
//     quota at or above that role.
//  2. Each role records its own charges and reservations, so a quota can be set at any time. If no
//     quota applies to a role, an update is one addition. A new quota takes a walk over its
//     subtree.
//  3. `need` and `owed` are at most the sum of effective guarantees, which check() keeps within
//     kQuantityMax.
//  4. A role stays in the table while it is held (see hold()), has reservations or a quota, or has
//     such roles below it.
//
// The headroom is computed like `owed`, but ignores the guarantees that are currently lent.
//
// This class does not validate quotas. See quota_check.hpp.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "engine/allocator/limits.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

struct Quota {
  Quantities guarantee;
  Limits limits;
  bool lend = false;  // This field and the next two have the same meaning as in QuotaConfig.
  std::optional<Priority> priority = {};
  std::optional<Priority> priority_max = {};

  [[nodiscard]] bool has_amounts() const { return !guarantee.empty() || !limits.empty(); }
  [[nodiscard]] bool empty() const { return !has_amounts() && !priority && !priority_max; }
  friend bool operator==(const Quota&, const Quota&) = default;
};

// The index of a role in Quotas. It is valid from Quotas::hold() until the matching drop().
using RoleSlot = std::uint32_t;

class Quotas {
 public:
  Quotas();

  // hold() returns the slot of a role, and keeps the role in the table until a matching drop(). The
  // last drop() CHECKs that no resources are charged to the role.
  RoleSlot hold(const Text& role);
  void drop(RoleSlot role);

  // These functions add to or subtract from the unreserved, non-revocable resources that a role
  // uses or is offered. discharge() CHECKs that it subtracts no more than was charged.
  void charge(RoleSlot role, const Quantities& scalars);
  void discharge(RoleSlot role, const Quantities& scalars);

  // These functions add to or subtract from the resources that are reserved for a role on any
  // agent, whether in use or not. When charged resources become reserved, the caller must discharge
  // them, so that they do not count twice.
  void reserve(const Text& role, const Quantities& scalars);
  void unreserve(const Text& role, const Quantities& scalars);

  // Replaces the quota of the role, or removes it if `quota` is empty. The caller must ensure that
  // the sums of guarantees are within kQuantityMax after each call.
  void set(const Text& role, Quota quota);
  // Lends the guarantees of these roles, and of no others, until the next call of set(). Each of
  // the roles must have a quota.
  void lend(std::span<const Text> roles);

  [[nodiscard]] const Quantities& owed() const { return nodes_.front().below; }
  [[nodiscard]] Quantities unsatisfied(RoleSlot role) const;
  // Returns the resources that must stay free for unsatisfied guarantees that are not lent.
  // own_headroom() returns the part of this amount that a given role may use.
  [[nodiscard]] const Quantities& headroom() const {
    return unlent_.empty() ? owed() : unlent_.front().below;
  }
  [[nodiscard]] Quantities own_headroom(RoleSlot role) const;
  // Returns by how much owed() would decrease if `grant` were charged to the role.
  [[nodiscard]] Quantities headroom_used(RoleSlot role, const Quantities& grant) const;
  [[nodiscard]] Limits room(RoleSlot role) const;
  // Returns true if the role or one of its ancestors has a quota. Otherwise the role has no limits
  // and no guarantees.
  [[nodiscard]] bool covered(RoleSlot role) const { return covering(role) != 0; }

  // These functions accept any role name. For a role without a quota, they compute the result by
  // walking down its subtree to the nearest roles with quotas.
  [[nodiscard]] Quantities consumed(const Text& role) const;
  [[nodiscard]] Quantities need(const Text& role) const;
  // Returns true if the role's guarantee is currently lent to other roles.
  [[nodiscard]] bool lends(const Text& role) const;
  [[nodiscard]] RolePriorities priorities(const Text& role) const;

  // Returns true if any quota has a guarantee or a limit. Quotas that only set priorities are
  // ignored.
  [[nodiscard]] bool any() const { return with_amounts_ > 0; }
  [[nodiscard]] const Quota* find(const Text& role) const;
  // Calls `visit(const Text& role, const Quota&)` for each role with a quota, in the order of role
  // names.
  template <class Visit>
  void for_each(Visit&& visit) const {
    for (const auto& [role, index] : by_role_) visit(role, nodes_[index].quota);
  }

  // Calls `visit(const Text& role, const Quota&)` for the quotas of `role` and of its ancestors,
  // from `role` upwards.
  template <class Visit>
  void for_each_over(const Text& role, Visit&& visit) const {
    for (Index i = covering(role); i != kRoot; i = nodes_[i].above) {
      visit(nodes_[i].role, nodes_[i].quota);
    }
  }

 private:
  using Index = std::uint32_t;
  static constexpr Index kRoot = 0;

  struct Node {
    Text role;
    Index parent = kNoSlot;
    Index above = 0;  // The nearest ancestor that has a quota, or the root if there is none.
    std::uint32_t place = 0;  // The node's index in its parent's `children`.
    std::uint32_t holders = 0;
    bool has_quota = false;
    std::vector<Index> children;
    Quantities charged;  // The resources charged to this role itself, without its sub-roles.
    Quantities reserved;
    // The remaining fields are used only for roles with a quota and for the root.
    Quota quota;
    Quantities consumed;
    Quantities need;
    Quantities below;  // The sum of `need` over the nearest descendants that have a quota.
  };

  // The values of Node::need and Node::below when lent guarantees are ignored.
  struct UnlentNeed {
    Quantities need;
    Quantities below;
    bool lent = false;
  };

  [[nodiscard]] Index covering(const Text& role) const;
  [[nodiscard]] Index covering(Index index) const {
    return nodes_[index].has_quota ? index : nodes_[index].above;
  }
  Index node_of(const Text& role);
  void prune(Index index);
  bool update_need(Index index);
  [[gnu::noinline]] void update_unlent_need(Index index);
  void cover(Index index);
  void uncover(Index index);
  template <class Visit>
  void for_each_in_region(Index index, Visit&& visit) const;

  std::vector<Node> nodes_;
  std::vector<Index> spare_;
  Lookup<Text, Index> roles_;
  std::map<Text, Index> by_role_;  // The node of each role that has a quota.
  // The needs without lent guarantees, by node index. Only the entries of roles with a quota are
  // used. Empty if no guarantee is lent.
  std::vector<UnlentNeed> unlent_;
  std::uint32_t with_amounts_ = 0;  // The number of quotas with guarantees or limits.
};

}  // namespace meseta
