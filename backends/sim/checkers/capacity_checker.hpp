// CapacityChecker is the check that the tasks on a computer never use more than it has, for each
// resource and each GPU.
//
// It does not trust the agent's process: if an agent forgets a task that still runs, the check
// fails as soon as the agent launches too many others.
#pragma once

#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class CapacityChecker final : public Checker {
 public:
  // The agents by place, from `first` on.
  CapacityChecker(Place first, const std::vector<Ref<AgentInfo>>& agents);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  // Loads the memory for gone(). The place must be that of an agent.
  void prefetch(Place place) const;

 private:
  // A task that did not fit.
  struct Excess {
    TaskId task;
    Resources resources;
  };
  struct Computer {
    Ref<AgentInfo> info;
    Resources free;  // Of the total, less the tasks that are not in excess.
    std::vector<Excess> excess;
  };

  // Null if the place has no agent.
  [[nodiscard]] Computer* find(Place place);

  Place first_;
  std::vector<Computer> computers_;
};

}  // namespace meseta
