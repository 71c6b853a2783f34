// DriverVariables are the environment variables that the v0 drivers in a container need.
//
// They are defaults: a value of the task wins, also in Docker.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/container_launch.hpp"

namespace meseta {

struct DriverVariables {
  std::string java_library;  // On the host. Empty: there is none.
  std::string agent_ip;      // Empty: the v0 protocol is off.

  void add_to(ContainerLaunch& launch) const;
};

// Adds the defaults of --executor-environment-variables. They replace the agent's PATH and the
// DriverVariables that are added later, but no variable that says which task this is. As in Mesos,
// a Docker container gets them only if it runs an executor.
void add_operator_variables(ContainerLaunch& launch);

}  // namespace meseta
