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
// The frameworks in a role form a virtual child of it, such as `eng/.`, with weight 1. It competes
// with the role's sub-roles.
//
// Among equal shares the sibling without a grant comes first, then the one whose latest grant is
// the oldest. So each of n siblings with equal shares gets one of the next n grants. Counting
// grants would have no such bound: an old sibling would lose to a new one until that has as many.
//
// Only nodes with an active client below are in the order. A node and its latest grant are kept
// while it has any client below.
//
// The resources of a blocked client count for its own share, but not for the roles above it.
// Otherwise a client that can get no more would keep the share of its role high, though its
// siblings could use other resources (Bhattacharya et al., Hierarchical Scheduling for Diverse
// Datacenter Workloads, SoCC 2013).
//
// Changes are noted, and refresh() updates the order. A few nodes are moved by binary search, for
// many the list is sorted. New totals change all shares, but rarely the order. So siblings are
// compared again only when the order of their parent is needed. If only the first of them is, as
// when agents join one by one, it is found in one pass that computes hardly any share.
//
// If a policy ranks clients, its ranks take the place of the shares.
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
  // True if some node between the root and the leaves has a sibling in the order and two active
  // clients below.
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
    update_parts();
    return parts_.dominant(held);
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

  Index make(Index parent, Text name, FrameworkId framework = {});
  void rank(Index index);
  void rank_anew(const Node& parent);
  void unlink(Index index);
  Index own_of_role(const Text& role);
  Index role_node(const Text& role);
  void mark(Index index);
  void list(Index index);
  void unlist(Index index);
  void recount(Index index);
  template <class Change>
  void change_held(ClientSlot client, Change&& change);
  template <class Counts, class Change>
  void change_shared(ClientSlot client, std::uint32_t volume, Counts&& counts, Change&& change);
  [[nodiscard]] bool alone(const Node& node) const;
  [[nodiscard]] bool settled(const Node& parent) const { return parent.ordered_for == totals_set_; }
  void update_parts();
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
  std::uint64_t totals_set_ = 1;  // Grows with each change of the totals.
  ShareTotals parts_;             // The totals for which shares were computed.
  std::uint64_t parts_of_ = 0;    // The value of totals_set_ for `parts_`.
  Lookup<Text, std::int64_t> weights_;
  Lookup<Text, Index> roles_;
  std::vector<Node> nodes_;
  std::vector<Key> keys_;         // By node. Valid for nodes in a settled order with siblings.
  std::vector<Quantities> held_;  // By node. Above the leaves without those of blocked clients.
  // By shared volume and inner node: how many clients below hold it, without blocked ones.
  Lookup<std::uint64_t, std::uint32_t> sharers_;
  std::vector<Index> spare_;
  std::vector<Index> leaves_;  // By client.
  std::vector<Index> dirty_;
  std::uint64_t grants_ = 0;
  std::uint32_t contested_ = 0;
  PolicyInForce* policy_;      // Null unless it ranks clients.
  std::vector<Rank> ranks_;    // By node, like keys_. Used only with a policy.
  std::size_t rank_keys_ = 1;  // The keys after these are 0 in all ranks.
  std::vector<Text> names_;    // By client. Used only with a policy.
  Quantities counted_;         // The totals of `parts_`. Used only with a policy.
};

}  // namespace meseta
