// Packing is a state of a cluster from which agents are removed, so that their tasks need others.
//
// Resources, quotas and placement rules hold, and no task is preempted. Each result is a valid
// placement, but a task without a place is no proof that none exists. The cost of a removal depends
// on its agents and tasks, not on the size of the cluster.
//
// Packing and RoomCounter serve only programs that use the installed headers. Meseta's own code
// uses Arrangement and CopyCounter. These are not installed, so planning/moves/packing.cpp has the
// code.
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
    std::string_view why;  // It has no agent: `no-cpus`, `quota-limit` and so on.
  };
  struct Moves {
    std::vector<Move> all;
    std::uint64_t unplaced = 0;
  };

  // The state must outlive the packing, and must not change.
  explicit Packing(const ClusterState& state);
  Packing(const Packing& other);
  Packing& operator=(const Packing&) = delete;
  ~Packing();

  // Begins with the state, whatever was removed before. Places the tasks of these agents, and those
  // that have no agent. The second order is not tried if the first leaves at most `tolerated`
  // tasks.
  Moves remove(std::span<const std::uint32_t> agents, std::uint64_t tolerated = 0);

  // The agents that were removed or got tasks.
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
  std::optional<std::pair<std::vector<std::uint32_t>, std::uint64_t>> latest_;  // Of remove().
};

// Counts the tasks of one shape that fit into a packing.
class RoomCounter {
 public:
  // Nothing must have been removed from the packing. Both must outlive the counter.
  RoomCounter(const ClusterState& state, const Packing& packing, std::uint32_t shape);

  // After the latest removal.
  [[nodiscard]] FitCount room() const;

 private:
  std::shared_ptr<CopyCounter> counter_;
};

}  // namespace meseta::planning
