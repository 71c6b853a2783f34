// DemandTurns finds the waiting demands that may have a place, by priority and then in the order
// of their longest waiting task.
//
// Demands are the leaves of a binary tree. Each node has the earliest task below it, and the least
// that a demand below it needs. So a demand without a place costs nothing if a node above it needs
// too much already. The tree splits the demands by CPUs, memory and GPUs in turn:
//
//     a trace with many memory sizes        1 to 64 GB
//     an offer with 4 GB                   /          \.
//                                      1 to 8 GB    9 to 64 GB   <- not searched
//
// The cost of a message is the number of launched tasks and the number of offers, each times the
// tree's depth, for demands that differ in one resource. It is more if they differ in several.
//
// A node is a guess: a demand that it does not exclude can still find no place.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/time.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/placer.hpp"

namespace meseta {

class DemandTurns {
 public:
  struct Turn {
    Time since = kTimeMax;
    std::uint32_t task = UINT32_MAX;
    Priority priority = kNoPriority;

    friend bool operator==(const Turn&, const Turn&) = default;
    friend std::strong_ordering operator<=>(const Turn& a, const Turn& b) {
      if (a.priority != b.priority) return b.priority <=> a.priority;
      return a.since != b.since ? a.since <=> b.since : a.task <=> b.task;
    }
  };

  explicit DemandTurns(const std::vector<Demand>& demands);

  // Names the demand's longest waiting task. No value: none waits.
  void set(std::uint32_t demand, std::optional<Turn> first);

  // Starts a message. Its offers are those of the placer.
  void begin();
  // The next demand to place a task of. Each is named once, and once more after each again().
  [[nodiscard]] std::optional<std::uint32_t> next(const Placer& placer);
  // The demand found a place, and may find another one.
  void again(std::uint32_t demand) { push(leaf_of_[demand], 0); }

 private:
  struct Node {
    Turn first;
    Placer::Amounts least;
  };
  // A node to search. Offers before `offer` have no room for the demands below it.
  struct Step {
    Turn first;
    std::uint32_t node;
    std::uint32_t offer;

    // Reversed, so that the earliest is on top of the heap.
    friend bool operator<(const Step& a, const Step& b) { return a.first > b.first; }
  };

  void push(std::uint32_t node, std::uint32_t offer);

  std::vector<Node> nodes_;               // The root is 1. Below i are 2 * i and 2 * i + 1.
  std::vector<std::uint32_t> demand_at_;  // By leaf.
  std::vector<std::uint32_t> leaf_of_;    // The node of each demand.
  std::vector<Step> steps_;               // A heap.
};

}  // namespace meseta
