// Packing removes agents from a cluster state, and places their tasks on the remaining agents.
//
// The placement respects resources, quotas and placement rules, and preempts no task. Every result
// is a valid placement, but an unplaced task does not prove that no complete placement exists. The
// cost of a removal depends on the number of removed agents and their tasks, not on the size of the
// cluster.
//
// Packing and RoomCounter exist only for programs that use the installed headers. Meseta's own code
// uses Arrangement and CopyCounter. The headers of those two classes are not installed, so the
// implementation is in planning/moves/packing.cpp.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "planning/questions/cluster_state.hpp"
#include "planning/questions/fit_count.hpp"
#include "planning/questions/free_tree.hpp"
#include "planning/questions/quota_books.hpp"

namespace meseta::planning {

class Arrangement;
class CopyCounter;

class Packing {
 public:
  struct Move {
    std::uint32_t task = 0;
    std::uint32_t agent = kNowhere;
    // If the task could not be placed, the reason, such as `no-cpus` or `quota-limit`.
    std::string_view why;
  };
  struct Moves {
    std::vector<Move> all;
    std::uint64_t unplaced = 0;
  };

  // `state` must outlive the packing, and must not change while the packing exists.
  explicit Packing(const ClusterState& state);
  Packing(const Packing& other);
  Packing& operator=(const Packing&) = delete;
  ~Packing();

  // Removes `agents`, and places their tasks and all tasks that have no agent. Each call starts
  // again from the original state. If the first order of the tasks leaves more than `tolerated`
  // tasks unplaced, a second order is tried.
  Moves remove(std::span<const std::uint32_t> agents, std::uint64_t tolerated = 0);

  // Returns the agents that the latest remove() removed or gave new tasks.
  [[nodiscard]] std::span<const std::uint32_t> changed() const { return changed_; }
  [[nodiscard]] bool open(std::uint32_t agent) const;
  [[nodiscard]] const Resources& free(std::uint32_t agent) const;
  [[nodiscard]] const QuotaBooks& books() const;
  [[nodiscard]] const Limits& max_offer() const;

 private:
  friend class RoomCounter;

  std::unique_ptr<Arrangement> cluster_;
  std::vector<std::uint32_t> unplaced_;
  std::vector<std::uint32_t> changed_;
  // The arguments of the latest call of remove(), which the copy constructor repeats.
  std::optional<std::pair<std::vector<std::uint32_t>, std::uint64_t>> latest_;
};

// RoomCounter counts how many more tasks of one shape fit into a Packing.
class RoomCounter {
 public:
  // Must be called before any agent is removed from `packing`. `state` and `packing` must outlive
  // the counter.
  RoomCounter(const ClusterState& state, const Packing& packing, std::uint32_t shape);

  // Returns how many tasks fit after the latest call of Packing::remove().
  [[nodiscard]] FitCount room() const;

 private:
  std::shared_ptr<CopyCounter> counter_;
};

}  // namespace meseta::planning
