// RandomOrder is a random order of clients, weighted by role.
//
// The first client is drawn by descending from the root of the role tree. At each level, one of the
// children that have an active client is drawn according to its weight w. So the probability Rw
// that a client comes first is
//
//     Rw(root) = 1        Rw(child) = Rw(parent) * w(child) / sum of w over its active siblings
//
// where the sum includes the child itself. Each further client is drawn from the clients that
// remain. The frameworks in a role have equal weights. Together they have the weight 1 in the
// competition with the role's sub-roles. The resources that clients hold have no effect on the
// order, so marking a client as blocked has no effect either.
//
// Each refresh() starts a new order. Clients are drawn only when they are needed. A draw scans the
// siblings at each level. Each random choice depends only on the seed, the number of the run and
// the number of the draw, so the same sequence of calls gives the same orders.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/allocator/client_order.hpp"
#include "engine/base/choices.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/slots.hpp"

namespace meseta {

class RandomOrder final : public ClientOrder {
 public:
  explicit RandomOrder(ClientOrderOptions options);

  void add(ClientSlot client, const Text& role, const Text& name, FrameworkId framework) override;
  void remove(ClientSlot client) override;
  void set_active(ClientSlot client, bool active) override;
  void set_blocked(ClientSlot client, bool blocked) override;
  [[nodiscard]] bool blocked(ClientSlot client) const override { return blocked_.test(client); }
  [[nodiscard]] bool contested() const override { return false; }
  void grant(ClientSlot client, const Quantities& scalars) override;
  void charge(ClientSlot client, const Quantities& scalars) override;
  void discharge(ClientSlot client, const Quantities& scalars) override;
  void charge_shared(ClientSlot client, std::uint32_t volume, const Quantities& scalars) override;
  void discharge_shared(ClientSlot client, std::uint32_t volume,
                        const Quantities& scalars) override;
  [[nodiscard]] const Quantities& held(ClientSlot client) const override { return held_[client]; }
  void set_totals(const Quantities& totals) override { totals_.set(totals); }
  void set_weight(const Text& role, std::int64_t weight_milli) override;
  [[nodiscard]] DominantShare dominant(const Quantities& held) override {
    return totals_.dominant(held);
  }
  [[nodiscard]] std::uint32_t role_of(ClientSlot client) const override;
  void begin_run() override;
  void refresh() override;
  [[nodiscard]] bool by_lot() const override { return true; }
  [[nodiscard]] ClientSlot first_of(const Bits& eligible) override;

 private:
  using Index = std::uint32_t;
  static constexpr Index kRoot = 0;

  struct Child {
    Index node = kNoSlot;
    std::int64_t weight_milli = kWeightMilliDefault;
  };
  struct Node {
    // The role's path, or that path followed by `/.` for the group of the role's frameworks. Empty
    // for a leaf.
    Text name;
    Index parent = kNoSlot;
    ClientSlot client = kNoSlot;  // The client of a leaf. kNoSlot for other nodes.
    // The only active client in the node's subtree. kNoSlot if there is not exactly one, or if it
    // is not known.
    ClientSlot sole = kNoSlot;
    std::uint32_t children = 0;  // The number of children, active or not.
    // The children that have an active client. Children whose clients have all been drawn are at
    // the end.
    std::vector<Child> active;
    // The number of leading entries in `active` that still have a client to draw.
    std::size_t left = 0;
    // The sum of the weights of the first `left` entries in `active`.
    std::uint64_t weight_sum = 0;
  };
  // Records that the child at index `place` ran out of clients to draw, and was swapped with the
  // parent's last child that still had some. put_back() undoes these swaps.
  struct Drawn {
    Index parent;
    std::size_t place;
  };

  ClientSlot first_taken(const Bits& eligible, Taker take) override;

  Index make_node(Index parent, Text name);
  Index role_node(std::string_view role);
  void unlink(Index index);
  [[nodiscard]] std::int64_t weight_of(const Text& role) const;
  void list(ClientSlot client);
  void unlist(ClientSlot client);
  void put_back();
  [[nodiscard]] std::size_t place_of(const Node& node, std::uint64_t chosen) const;
  ClientSlot draw();

  ShareTotals totals_;
  Choices choices_;
  Lookup<Text, std::int64_t> weights_;
  // The node of each role. Also has the nodes such as `eng/.` that group a role's frameworks.
  Lookup<Text, Index> roles_;
  std::vector<Node> nodes_;
  std::vector<Index> spare_;
  std::vector<Index> leaves_;  // The leaf node of each client, by client slot.
  std::vector<Quantities> held_;
  Bits active_;
  Bits blocked_;
  std::vector<ClientSlot> order_;  // The clients drawn so far, in the order of drawing.
  std::vector<Drawn> drawn_;
  std::uint64_t run_ = 0;
  std::uint64_t draws_ = 0;  // The number of random choices made in the current allocation run.
};

}  // namespace meseta
