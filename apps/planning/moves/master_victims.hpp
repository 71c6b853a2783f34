// MasterVictims is the tasks that a master ends on one agent to make room for another task.
//
// It puts the question to the engine's own search (engine/master/preemption/victim_choice.hpp). So
// `away_max`, `at_least` and guarantees protect tasks, and a role can call back what it has lent.
// A state has no times, so a task that it lists later counts as younger.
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

  // Nothing unless some set is cheaper than `to_beat`, which can be null. The cluster stays as it
  // is.
  [[nodiscard]] std::optional<Found> on(std::uint32_t shape, std::uint32_t agent,
                                        const master::VictimCost* to_beat);
  // The task is away until it has an agent again.
  void note_victim(std::uint32_t task);

 private:
  [[nodiscard]] bool passes(std::span<const std::uint32_t> candidates) const override;
  [[nodiscard]] const std::string& role_of(std::uint32_t shape) const;
  void pose(const Quantities& lacking);
  void add_candidate(std::uint32_t task, const Quantities& lacking);
  void take(const std::string& allowance, std::int64_t all, std::int64_t amount);

  Arrangement& cluster_;
  const ClusterState& state_;
  std::map<std::uint32_t, std::vector<std::uint32_t>> victims_;  // By ClusterState::Task::group.
  master::VictimChoice choice_;
  // Of the present question.
  std::uint32_t shape_ = 0;
  std::uint32_t agent_ = 0;
  master::VictimProblem problem_;
  std::vector<std::uint32_t> tasks_;  // By candidate.
  std::map<std::string, std::uint32_t> allowances_;
};

// The role whose loans a task of the shape can call back now. Empty: none.
[[nodiscard]] Text lender_for(const Arrangement& cluster, std::uint32_t shape);

}  // namespace meseta::planning
