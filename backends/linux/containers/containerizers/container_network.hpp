// disconnect_network() removes the network of a container, unless other containers still share it.
#pragma once

#include <string>
#include <vector>

#include "api/container_status.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class NetworkMembers;

// Removes the container's network, even if it is only partly created or partly removed. No isolator
// is needed, because the agent may have been restarted with other flags. If an error is returned,
// the network's folder stays, so that it is later found as an orphan.
[[nodiscard]] Result<void> disconnect_network(const ContainerPlan& plan);
[[nodiscard]] Result<void> disconnect_network(const ContainerPlan& plan,
                                              const NetworkMembers& members);

// Returns the status of the named networks that the container has joined: the private network, or
// its CNI networks.
[[nodiscard]] std::vector<api::NetworkStatus> joined_networks(const ContainerPlan& plan);

// Returns the IPv6 address of a running Docker container in the network in which its IPv4 address
// is `ip`. Returns an empty string if the container has no IPv6 address there. `folder` is the path
// of the task's folder.
[[nodiscard]] std::string docker_ip6(const std::string& folder, const std::string& ip);

// Removes the networks that the agent with the work folder `work` has created, and whose containers
// it has no record of.
void disconnect_orphans(const std::string& work);
// Returns the folders of the networks that disconnect_network() has failed to remove.
[[nodiscard]] std::vector<std::string> stuck_networks(const std::string& work);

}  // namespace meseta
