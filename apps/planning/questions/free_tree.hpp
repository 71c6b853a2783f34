// FreeTree is a row of agents that finds the first one with enough free resources.
//
// It is a binary tree, in which each node has the largest amounts of the agents below it. The
// amounts of a node can come from different agents, so a search may enter a node in vain. That is
// rare if the row is sorted by one of the amounts.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "engine/resources/resources.hpp"

namespace meseta::planning {

class FreeTree {
 public:
  // Thousandths of CPUs, memory, disk, all cards, and one card.
  using Amounts = std::array<std::int64_t, 5>;
  static constexpr Amounts kClosed{-1, -1, -1, -1, -1};  // Too little for any task.

  [[nodiscard]] static Amounts amounts_of(const Resources& free);
  [[nodiscard]] static Amounts amounts_of(const DemandShape& needs);

  // All places are closed.
  explicit FreeTree(std::size_t places);

  void set(std::size_t place, const Amounts& amounts);
  // The first place from `from` on that has enough. size() if none has.
  [[nodiscard]] std::size_t first_with(const Amounts& needs, std::size_t from) const;
  [[nodiscard]] const Amounts& largest() const { return nodes_[1]; }
  [[nodiscard]] std::size_t size() const { return places_; }

 private:
  std::size_t places_;
  std::size_t leaves_;          // A power of two.
  std::vector<Amounts> nodes_;  // The children of node n are 2n and 2n + 1.
};

}  // namespace meseta::planning
