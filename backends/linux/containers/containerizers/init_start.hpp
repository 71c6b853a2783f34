// InitStart starts the meseta-init of a container. Any thread may do it.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/container_launch.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"

namespace meseta {

struct InitStart {
  struct Process {
    int pid = 0;      // Of the init; 0: it has ended.
    int report = -1;  // The report pipe (init_protocol.hpp); -1: the program runs already.
  };

  std::string init;  // Path of meseta-init. meseta-fetch is in the same folder.
  ContainerLaunch launch;
  ContainerPlan plan;

  // Returns when the init has been started. What fails later, it reports itself.
  [[nodiscard]] Result<Process> run(const Isolation& isolation);

 private:
  [[nodiscard]] Result<void> write_plan();
  [[nodiscard]] std::vector<std::string> arguments() const;
};

}  // namespace meseta
