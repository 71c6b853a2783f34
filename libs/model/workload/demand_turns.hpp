// DemandTurns finds the demands whose waiting tasks may fit into the current offers. It returns
// them by priority, and within one priority starting with the demand whose task has waited longest.
//
// The demands are the leaves of a binary tree. Each node stores the first waiting task in its
// subtree, and the smallest amount of each resource that any demand in the subtree needs. If no
// offer has those amounts, the search skips the whole subtree. The levels of the tree split the
// demands by CPUs, memory and GPUs in turn:
//
//     a trace with many memory sizes        1 to 64 GB
//     an offer with 4 GB                   /          \.
//                                      1 to 8 GB    9 to 64 GB   <- not searched
//
// If the demands differ in only one resource, the work for one message with offers is proportional
// to (launched tasks + offers) * tree depth. It is higher if they differ in several resources.
//
// The amounts in a node are only a lower bound, so a demand that the search returns may still not
// fit.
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

  // Sets the demand's longest waiting task. Pass nullopt if no task of the demand is waiting.
  void set(std::uint32_t demand, std::optional<Turn> first);

  // Starts a new search. Call this for each message with offers.
  void begin();
  // Returns the next demand for which the caller should try to place a task in the placer's offers,
  // or nullopt at the end. A search returns each demand at most once, plus once for each call of
  // again().
  [[nodiscard]] std::optional<std::uint32_t> next(const Placer& placer);
  // Puts the demand back into the search. Call this after a task of the demand was placed, because
  // another may fit too.
  void again(std::uint32_t demand) { push(leaf_of_[demand], 0); }

 private:
  struct Node {
    Turn first;
    Placer::Amounts least;
  };
  // A subtree that remains to be searched. The offers with an index below `offer` are too small for
  // every demand in the subtree.
  struct Step {
    Turn first;
    std::uint32_t node;
    std::uint32_t offer;

    // The order is reversed, so that the step with the first task is on top of the max-heap.
    friend bool operator<(const Step& a, const Step& b) { return a.first > b.first; }
  };

  void push(std::uint32_t node, std::uint32_t offer);

  // The tree. The root is node 1, and the children of node i are 2 * i and 2 * i + 1.
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> demand_at_;  // The demand at each leaf.
  std::vector<std::uint32_t> leaf_of_;    // The leaf node of each demand.
  std::vector<Step> steps_;               // The subtrees that remain to be searched, as a heap.
};

}  // namespace meseta
