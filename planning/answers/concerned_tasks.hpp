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
  void add_running();
  // For new tasks that have passed no admission, as those of manifests have.
  void add_role(const std::string& role);

  // Those of the scenario that count. A loss of some tasks names the first of them.
  [[nodiscard]] std::vector<ImportLoss> losses(bool evicts) const;

 private:
  const ClusterState& state_;
  std::vector<bool> tasks_;
  std::vector<std::string> roles_;
};

}  // namespace meseta::planning
