// CapacityChecker checks that the tasks on a computer never use more of any resource, or of any
// GPU, than the computer has.
//
// The checker does not rely on the agent's own accounting. If an agent forgets a task that still
// runs, the check fails as soon as the agent launches too many other tasks.
#pragma once

#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class CapacityChecker final : public Checker {
 public:
  // `agents` lists the agents in the order of their places, and `first` is the place of the first
  // agent.
  CapacityChecker(Place first, const std::vector<Ref<AgentInfo>>& agents);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  // Prefetches the memory that gone() will read. `place` must be the place of an agent.
  void prefetch(Place place) const;

 private:
  // A task that was launched although the computer lacked the free resources for it.
  struct Excess {
    TaskId task;
    Resources resources;
  };
  struct Computer {
    Ref<AgentInfo> info;
    // The computer's total resources minus those of its tasks. The tasks in `excess` are not
    // subtracted.
    Resources free;
    std::vector<Excess> excess;
  };

  // Returns the computer at this place, or null if the place has no agent.
  [[nodiscard]] Computer* find(Place place);

  Place first_;
  std::vector<Computer> computers_;
};

}  // namespace meseta
