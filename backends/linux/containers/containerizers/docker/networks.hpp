// set_networks() sets the networks and ports of a Docker container from the fields and Docker
// parameters of its task.
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/default_dns.hpp"
#include "backends/linux/containers/containerizers/docker/body.hpp"

namespace meseta::docker {

// Returns true if set_networks() handles the Docker parameter with this name.
[[nodiscard]] bool is_network_parameter(const std::string& parameter);

// Adds the container's networks, ports and DNS settings to `body`. Returns an error if a setting is
// invalid, for example if the task publishes a host port that it does not own.
[[nodiscard]] Result<void> set_networks(const ContainerConfig& container, const DefaultDns& dns,
                                        DockerBody& body);

}  // namespace meseta::docker
