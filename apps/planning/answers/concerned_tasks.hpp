// ConcernedTasks is the set of tasks that a plan places on agents. An import loss (a property of
// the real cluster that the import lacks) often affects only some tasks, so this set determines
// which losses can change the plan's answer.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planning/moves/moves.hpp"

namespace meseta::planning {

class ConcernedTasks {
 public:
  // `state` must outlive this object, and no task may be added to `state` afterwards.
  explicit ConcernedTasks(const ClusterState& state) : state_(state), tasks_(state.tasks.size()) {}

  void add(std::span<const Move> moves);
  // Adds all tasks that would have to move if their agent were lost, which are all tasks except
  // those that run on every agent.
  void add_running() { add_all(false); }
  // Adds the tasks that run on every agent, because a new agent gets a copy of each such task.
  void add_daemons() { add_all(true); }
  // Makes the import losses that name `role` count. Call this if the plan adds tasks in that role
  // that have not been checked against admission rules. Tasks from manifests have already been
  // checked.
  void add_role(const std::string& role);

  // Returns the scenario's import losses that can change the answer. `evicts` says whether the plan
  // evicts tasks. If a loss affects only certain tasks, its text names the first few of these
  // tasks.
  [[nodiscard]] std::vector<ImportLoss> losses(bool evicts) const;

 private:
  void add_all(bool of_every_agent);

  const ClusterState& state_;
  std::vector<bool> tasks_;
  std::vector<std::string> roles_;
};

// Removes the import losses whose direction is `errs`. Pass `Pessimistic` if more capacity in the
// real cluster could not change the answer, and `Optimistic` if less capacity could not change it.
void drop_losses(std::vector<ImportLoss>& losses, ImportLoss::ErrorDirection errs);

}  // namespace meseta::planning
