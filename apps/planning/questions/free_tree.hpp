// FreeTree holds the free resources of a sequence of agents, and quickly finds the first agent that
// has enough for a task.
//
// It is a binary tree in which each node stores, for each resource, the largest free amount among
// the agents below the node. These maxima can come from different agents, so a search may descend
// into a subtree in which no agent has enough of everything. This is rare if the agents are sorted
// by one of the resources.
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
  // The amounts of CPUs, memory, disk, GPUs in total, and GPU capacity on a single card, each in
  // thousandths.
  using Amounts = std::array<std::int64_t, 5>;
  // The amounts of an agent that accepts no task. They are too small even for a task that needs
  // nothing.
  static constexpr Amounts kClosed{-1, -1, -1, -1, -1};

  [[nodiscard]] static Amounts amounts_of(const Resources& free);
  [[nodiscard]] static Amounts amounts_of(const DemandShape& needs);

  // Creates a tree for `places` agents, which all start with the amounts kClosed.
  explicit FreeTree(std::size_t places);

  void set(std::size_t place, const Amounts& amounts);
  // Returns the first position at or after `from` whose agent has at least `needs`, or size() if
  // there is no such position.
  [[nodiscard]] std::size_t first_with(const Amounts& needs, std::size_t from) const;
  [[nodiscard]] const Amounts& largest() const { return nodes_[1]; }
  [[nodiscard]] std::size_t size() const { return places_; }

 private:
  std::size_t places_;
  std::size_t leaves_;  // The number of leaves, which is `places_` rounded up to a power of two.
  std::vector<Amounts> nodes_;  // The children of node n are 2n and 2n + 1.
};

}  // namespace meseta::planning
