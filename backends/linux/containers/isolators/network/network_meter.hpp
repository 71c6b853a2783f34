// measure_networks() reads the statistics of network namespaces, regardless of which program
// created them.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/network_usage.hpp"

namespace meseta {

// Returns, for each path in `namespaces`, the statistics of that network namespace or the reason
// why there are none. An empty path stands for the host's network, and gives an error because a
// container's traffic is not counted separately there. Any thread may call this function.
[[nodiscard]] std::vector<Result<NetworkUsage>> measure_networks(
    const std::vector<std::string>& namespaces);

}  // namespace meseta
