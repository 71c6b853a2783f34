// disconnect_network() removes the network of a container, unless others still share it.
#pragma once

#include <string>
#include <vector>

#include "api/container_status.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class NetworkMembers;

// It needs no isolator, as the agent may have other flags by now. It also removes a network that is
// half made or half removed. Refused: the network's folder stays, so that it is found as an orphan.
[[nodiscard]] Result<void> disconnect_network(const ContainerPlan& plan);
[[nodiscard]] Result<void> disconnect_network(const ContainerPlan& plan,
                                              const NetworkMembers& members);

// Those that have a name.
[[nodiscard]] std::vector<api::NetworkStatus> joined_networks(const ContainerPlan& plan);

// Returns the IPv6 address of a running Docker container in the network in which it has the address
// `ip`. Empty if it has none. `folder` is the folder of its task.
[[nodiscard]] std::string docker_ip6(const std::string& folder, const std::string& ip);

// Removes the networks that the agent in `work` has made and has no record of.
void disconnect_orphans(const std::string& work);
// The folders of the networks that disconnect_network() has failed to remove.
[[nodiscard]] std::vector<std::string> stuck_networks(const std::string& work);

}  // namespace meseta
