// FairOrder is the order of clients by hierarchical dominant resource fairness.
//
// It is a tree of roles with the clients as leaves. At each level siblings are ordered by (weighted
// dominant share, latest grant, name). A walk over the tree gives the order of clients, so the
// share of a role counts before those of its frameworks:
//
//     (root) -+- eng -+- eng/. ----+- framework 1
//             |       |            +- framework 2
//             |       +- eng/web --- eng/web/. -- ...
//             +- ops --- ops/. ----- framework 3
//
// The frameworks in a role form a virtual child of that role, such as `eng/.`, with weight 1. The
// virtual child competes with the role's sub-roles.
//
// Among siblings with equal shares, a sibling that has had no grant comes first, then the sibling
// whose latest grant is the oldest. So each of n siblings with equal shares gets one of the next n
// grants. Breaking ties by the number of grants would not ensure this: an old sibling would lose to
// a new sibling until the new sibling had received as many grants.
//
// Only nodes with an active client below them are in the order. A node, and the record of its
// latest grant, is kept as long as any client is below the node.
//
// The resources of a blocked client count for the client's own share, but not for the roles above
// it. Otherwise a client that can get no more resources would keep its role's share high, although
// its siblings could use other resources (Bhattacharya et al., Hierarchical Scheduling for Diverse
// Datacenter Workloads, SoCC 2013).
//
// A change only marks the affected nodes, and refresh() updates the order. If few siblings are
// marked, each is moved by binary search. If many are marked, the list is sorted. A change of the
// cluster's totals changes all shares, but rarely the order. So siblings are compared again only
// when their order is needed. If only the first sibling is needed, as when agents join one by one,
// a single pass finds it and computes very few shares.
//
// If a module's policy ranks clients, siblings are ordered by these ranks instead of by shares.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/client_order.hpp"
#include "engine/allocator/fair_node.hpp"
#include "engine/allocator/options.hpp"
#include "engine/allocator/policy_in_force.hpp"
#include "engine/allocator/share.hpp"
#include "engine/allocator/taker.hpp"
#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

class FairOrder final : public ClientOrder {
 public:
  FairOrder(const std::vector<RoleWeight>& weights, std::vector<ResourceName> excluded,
            PolicyInForce* policy = nullptr);

  void add(ClientSlot client, const Text& role, const Text& name, FrameworkId framework) override;
  void remove(ClientSlot client) override;
  void rename(ClientSlot client, const Text& name) override;
  void set_active(ClientSlot client, bool active) override;
  void set_blocked(ClientSlot client, bool blocked) override;
  [[nodiscard]] bool blocked(ClientSlot client) const override;
  // Returns true if some inner node has at least two active clients below it, and also has a
  // sibling with an active client. Only then can blocking a client change the order.
  [[nodiscard]] bool contested() const override { return contested_ > 0; }
  void grant(ClientSlot client, const Quantities& scalars) override;
  void charge(ClientSlot client, const Quantities& scalars) override;
  void discharge(ClientSlot client, const Quantities& scalars) override;
  void charge_shared(ClientSlot client, std::uint32_t volume, const Quantities& scalars) override;
  void discharge_shared(ClientSlot client, std::uint32_t volume,
                        const Quantities& scalars) override;
  [[nodiscard]] const Quantities& held(ClientSlot client) const override;
  void set_totals(const Quantities& totals) override;
  void set_weight(const Text& role, std::int64_t weight_milli) override;
  [[nodiscard]] DominantShare dominant(const Quantities& held) override {
    update_share_totals();
    return share_totals_.dominant(held);
  }
  [[nodiscard]] std::uint32_t role_of(ClientSlot client) const override;
  void begin_run() override {}
  void refresh() override;
  [[nodiscard]] ClientSlot first_of(const Bits& eligible) override;

 private:
  using Index = FairIndex;
  static constexpr Index kRoot = 0;
  using Node = FairNode;
  using Key = FairKey;

  Index make_node(Index parent, Text name, FrameworkId framework = {});
  void rank(Index index);
  void renumber_ranks(const Node& parent);
  void unlink(Index index);
  Index frameworks_node(const Text& role);
  Index role_node(const Text& role);
  void mark_dirty(Index index);
  void list(Index index);
  void unlist(Index index);
  void recount(Index index);
  template <class Change>
  void change_held(ClientSlot client, Change&& change);
  template <class Counts, class Change>
  void change_shared(ClientSlot client, std::uint32_t volume, Counts&& counts, Change&& change);
  [[nodiscard]] bool needs_no_order(const Node& node) const;
  [[nodiscard]] bool is_order_current(const Node& parent) const {
    return parent.ordered_for == totals_version_;
  }
  void update_share_totals();
  void update_key(Index index);
  void update_rank(Index index);
  bool drop_failed_policy();
  void move_dirty();
  [[nodiscard]] bool before(Index a, Index b) const;
  [[nodiscard]] bool in_order(const std::vector<Index>& nodes) const;
  [[nodiscard]] bool precedes(Index a, Index b);
  void insert(Index index);
  void list_by_name(Node& parent) const;
  void sort(Node& parent);
  const std::vector<Index>& order_of(Index parent);
  Index least_child(const Node& parent, const Bits& eligible);
  ClientSlot first_below(Index index, const Bits& eligible);
  template <class Accept>
  ClientSlot walk(Index index, Accept&& accept);
  ClientSlot first_taken(const Bits& eligible, Taker take) override;
  ClientSlot first_taken_of_few(const Bits& eligible, Taker take);
  [[nodiscard]] std::int64_t weight_of(const Node& node) const;

  Quantities totals_;
  std::uint64_t totals_version_ =
      1;  // A version number that increases with each change of `totals_`.
  // The totals from which shares are computed. update_share_totals() copies them from `totals_`.
  ShareTotals share_totals_;
  std::uint64_t share_totals_version_ =
      0;  // The value of `totals_version_` when `share_totals_` was last updated.
  Lookup<Text, std::int64_t> weights_;
  Lookup<Text, Index> roles_;
  std::vector<Node> nodes_;
  // The sort key of each node. A key's share is up to date only if the node has active siblings and
  // is_order_current() is true for its parent.
  std::vector<Key> keys_;
  // The resources that each node holds. The sums of inner nodes do not include blocked clients.
  std::vector<Quantities> held_;
  // For each pair of a shared volume and an inner node, the number of clients below the node that
  // hold the volume and are not blocked.
  Lookup<std::uint64_t, std::uint32_t> sharers_;
  std::vector<Index> spare_;
  std::vector<Index> leaves_;  // The leaf node of each client, by client slot.
  std::vector<Index> dirty_;
  std::uint64_t grants_ = 0;
  std::uint32_t contested_ = 0;
  // The module's policy that ranks clients. Null if there is no such policy, or if it has failed.
  PolicyInForce* policy_;
  std::vector<Rank> ranks_;  // The rank that `policy_` gave to each node. Used only with a policy.
  // The number of leading keys of a Rank that must be compared. All later keys are 0 in all ranks.
  std::size_t rank_keys_ = 1;
  // The current framework name of each client, by client slot. Used only with a policy.
  std::vector<Text> names_;
  // The totals in `share_totals_`, in the form that is passed to `policy_`. Used only with a
  // policy.
  Quantities policy_totals_;
};

}  // namespace meseta
