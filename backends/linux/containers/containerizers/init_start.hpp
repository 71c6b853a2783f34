// InitStart starts the meseta-init of a container. It can run on any thread.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/container_launch.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"

namespace meseta {

struct InitStart {
  struct Process {
    int pid = 0;  // The pid of meseta-init, or 0 if it has ended.
    // The read end of the report pipe (init_protocol.hpp). It is -1 for a recovered container,
    // whose meseta-init was started by an earlier agent process.
    int report = -1;
  };

  std::string init;  // The path of meseta-init. meseta-fetch is in the same folder.
  ContainerLaunch launch;
  ContainerPlan plan;

  // Stores the plan, connects the network and starts meseta-init. Returns as soon as meseta-init
  // has been started, which reports any later failure itself.
  [[nodiscard]] Result<Process> run(const Isolation& isolation);

 private:
  [[nodiscard]] Result<void> write_plan();
  [[nodiscard]] std::vector<std::string> arguments() const;
};

}  // namespace meseta
