// DriverVariables are the environment variables that a Mesos v0 driver needs when it runs in a
// container.
//
// They are only defaults. A value that the task sets takes precedence, even in a Docker container.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/container_launch.hpp"

namespace meseta {

struct DriverVariables {
  // The host path of the native library for Java drivers, or empty if there is none.
  std::string java_library;
  std::string agent_ip;  // The agent's IP address, or empty if the v0 protocol is disabled.

  void add_to(ContainerLaunch& launch) const;
};

// Adds the variables of --executor-environment-variables to `launch`, unless the task sets them
// itself. They override the agent's PATH and the DriverVariables that are added later, but not the
// variables that identify the task. As in Mesos, a Docker container gets them only if it runs an
// executor.
void add_operator_variables(ContainerLaunch& launch);

}  // namespace meseta
