// Quotas is the table of guarantees and limits of roles, with the resources that count for them.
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
// The effect of a grant in r on these needs has a closed form. Let surplus(n) be the own need of n:
// need(n) - sum of need(children). A grant of x in r lowers need(r) by min(x, surplus(r)). If it
// lowers the need of a child by min(x, u), it lowers the need of the parent n by
//
//     surplus(n) = 0:  min(x, u)                as n needs only what its children need
//     otherwise:       min(x, u + surplus(n))   as the own need of n falls, too
//
// So unsatisfied(r) is the sum of surplus over r and all roles above it, and a grant of x in r uses
// exactly min(x, unsatisfied(r)) of the headroom. Siblings of r can satisfy a part of the same sum,
// so it must be computed again after each grant.
//
//  1. Roles without a quota are skipped: needs and consumption pass from a role with a quota to the
//     next one above. A change takes a few nanoseconds for each role with a quota at or above it.
//  2. Each role keeps its own charges and reservations, so a quota can be set at any time. A change
//     without a quota at or above is one addition. A new quota takes a walk over its subtree.
//  3. need and owed are at most the sum of effective guarantees, which check() keeps addable.
//  4. A role is kept while it is held, has reservations or a quota, or has such roles below.
//
// The headroom is computed like `owed`, but without the guarantees that are lent at present.
//
// Quotas are not checked here. See quota_check.hpp.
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
  bool lend = false;  // For these see QuotaConfig.
  std::optional<Priority> priority = {};
  std::optional<Priority> priority_max = {};

  [[nodiscard]] bool has_amounts() const { return !guarantee.empty() || !limits.empty(); }
  [[nodiscard]] bool empty() const { return !has_amounts() && !priority && !priority_max; }
  friend bool operator==(const Quota&, const Quota&) = default;
};

// The small number of a role that is held.
using RoleSlot = std::uint32_t;

class Quotas {
 public:
  Quotas();

  // Each hold() needs a drop(). The last drop() CHECKs that nothing is charged.
  RoleSlot hold(const Text& role);
  void drop(RoleSlot role);

  // Unreserved, non-revocable resources, offered or in use. CHECKs that no more than the charged
  // amount is discharged.
  void charge(RoleSlot role, const Quantities& scalars);
  void discharge(RoleSlot role, const Quantities& scalars);

  // Reservations on any agent, in use or not. Charged resources must be discharged when they are
  // reserved.
  void reserve(const Text& role, const Quantities& scalars);
  void unreserve(const Text& role, const Quantities& scalars);

  // Replaces the quota of the role. An empty quota removes it. Sums must be within kQuantityMax
  // after each call.
  void set(const Text& role, Quota quota);
  // Lends the guarantees of exactly these roles, which must have quotas, until the next set().
  void lend(std::span<const Text> roles);

  [[nodiscard]] const Quantities& owed() const { return nodes_.front().below; }
  [[nodiscard]] Quantities unsatisfied(RoleSlot role) const;
  // What must be kept free, and the part of it that the role can use.
  [[nodiscard]] const Quantities& headroom() const {
    return kept_.empty() ? owed() : kept_.front().below;
  }
  [[nodiscard]] Quantities own_headroom(RoleSlot role) const;
  // The decrease of owed() by the grant.
  [[nodiscard]] Quantities headroom_used(RoleSlot role, const Quantities& grant) const;
  [[nodiscard]] Limits room(RoleSlot role) const;
  // Whether the role or one above it has a quota. If not, it has no limits and needs nothing.
  [[nodiscard]] bool covered(RoleSlot role) const { return covering(role) != 0; }

  // These accept any role. Without a quota they walk down to the next quotas.
  [[nodiscard]] Quantities consumed(const Text& role) const;
  [[nodiscard]] Quantities need(const Text& role) const;
  [[nodiscard]] bool lends(const Text& role) const;  // At present.
  [[nodiscard]] RolePriorities priorities(const Text& role) const;

  [[nodiscard]] bool any() const { return with_amounts_ > 0; }  // Priorities do not count.
  [[nodiscard]] const Quota* find(const Text& role) const;
  // Calls `visit(const Text& role, const Quota&)`, in the order of names.
  template <class Visit>
  void for_each(Visit&& visit) const {
    for (const auto& [role, index] : by_role_) visit(role, nodes_[index].quota);
  }

  // The same for the quotas of a role and of those above it, upwards.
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
    Index above = 0;          // The next role with a quota strictly above, or the root.
    std::uint32_t place = 0;  // The index in the parent's children.
    std::uint32_t holders = 0;
    bool has_quota = false;
    std::vector<Index> children;
    Quantities charged;  // In this role only, without the roles below.
    Quantities reserved;
    // Only for roles with a quota and for the root.
    Quota quota;
    Quantities consumed;
    Quantities need;
    Quantities below;  // The sum of need over the next roles with a quota.
  };

  // Like `need` and `below`, without what is lent.
  struct Kept {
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
  bool settle(Index index);
  [[gnu::noinline]] void settle_kept(Index index);
  void cover(Index index);
  void uncover(Index index);
  template <class Visit>
  void for_region(Index index, Visit&& visit) const;

  std::vector<Node> nodes_;
  std::vector<Index> spare_;
  Lookup<Text, Index> roles_;
  std::map<Text, Index> by_role_;   // Roles with a quota.
  std::vector<Kept> kept_;          // By index, of roles with a quota. Empty if nothing is lent.
  std::uint32_t with_amounts_ = 0;  // The number of quotas with guarantees or limits.
};

}  // namespace meseta
