// MasterVictims finds the tasks that a master would preempt on one agent to free resources for
// another task.
//
// It uses the engine's own search (engine/master/preemption/victim_choice.hpp). So `away_max`,
// `at_least` and guarantees protect tasks, and a role can take back what it has lent. A
// ClusterState has no start times, so a task that is listed later counts as younger.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/master/preemption/victim_choice.hpp"
#include "planning/moves/arrangement.hpp"

namespace meseta::planning {

class MasterVictims final : private master::VictimTest {
 public:
  struct Found {
    std::vector<std::uint32_t> tasks;
    master::VictimCost cost;
  };

  explicit MasterVictims(Arrangement& cluster) : cluster_(cluster), state_(cluster.state()) {}

  // Returns the cheapest set of victims found on `agent` that lets it admit `shape`. Returns
  // nullopt if there is no such set, or if none is cheaper than `to_beat`, which may be null.
  // Leaves the cluster unchanged.
  [[nodiscard]] std::optional<Found> find_on_agent(std::uint32_t shape, std::uint32_t agent,
                                                   const master::VictimCost* to_beat);
  // Records that the task was preempted. It counts against its group's `away_max` until it has an
  // agent again.
  void note_victim(std::uint32_t task);

 private:
  [[nodiscard]] bool passes(std::span<const std::uint32_t> candidates) const override;
  [[nodiscard]] const std::string& role_of(std::uint32_t shape) const;
  void build_problem(const Quantities& lacking);
  void add_candidate(std::uint32_t task, const Quantities& lacking);
  void charge_allowance(const std::string& allowance, std::int64_t all, std::int64_t amount);

  Arrangement& cluster_;
  const ClusterState& state_;
  // The preempted tasks of each group, keyed by ClusterState::Task::group.
  std::map<std::uint32_t, std::vector<std::uint32_t>> victims_;
  master::VictimChoice choice_;
  // The remaining fields belong to the current call of find_on_agent().
  std::uint32_t shape_ = 0;
  std::uint32_t agent_ = 0;
  master::VictimProblem problem_;
  std::vector<std::uint32_t> tasks_;  // The task for each candidate in `problem_`.
  std::map<std::string, std::uint32_t> allowances_;
};

// Returns the role whose loans a task of this shape can take back now, or an empty text if there is
// none.
[[nodiscard]] Text lender_for(const Arrangement& cluster, std::uint32_t shape);

}  // namespace meseta::planning
