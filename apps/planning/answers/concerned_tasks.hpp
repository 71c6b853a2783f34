// ConcernedTasks is the tasks that an answer places. They decide which losses of an import can
// change that answer.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planning/moves/moves.hpp"

namespace meseta::planning {

class ConcernedTasks {
 public:
  // The state must outlive it, and must have all its tasks.
  explicit ConcernedTasks(const ClusterState& state) : state_(state), tasks_(state.tasks.size()) {}

  void add(std::span<const Move> moves);
  // Those that move if their agents are lost.
  void add_running() { add_all(false); }
  // Those of which a new agent gets a copy.
  void add_daemons() { add_all(true); }
  // For new tasks that have passed no admission, as those of manifests have.
  void add_role(const std::string& role);

  // Those of the scenario that count. A loss of some tasks names the first of them.
  [[nodiscard]] std::vector<ImportLoss> losses(bool evicts) const;

 private:
  void add_all(bool of_every_agent);

  const ClusterState& state_;
  std::vector<bool> tasks_;
  std::vector<std::string> roles_;
};

// For an answer that more room cannot change (`Pessimistic`), or less room (`Optimistic`).
void drop_losses(std::vector<ImportLoss>& losses, ImportLoss::Errs errs);

}  // namespace meseta::planning
