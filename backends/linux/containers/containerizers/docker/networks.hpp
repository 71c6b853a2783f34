// The networks and ports of a Docker container, from the fields and the parameters of its task.
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/default_dns.hpp"
#include "backends/linux/containers/containerizers/docker/body.hpp"

namespace meseta::docker {

// Whether set_networks() applies this parameter.
[[nodiscard]] bool is_about_networks(const std::string& parameter);

// Refused, among other reasons: the task does not own a port of the host.
[[nodiscard]] Result<void> set_networks(const ContainerConfig& container, const DefaultDns& dns,
                                        DockerBody& body);

}  // namespace meseta::docker
