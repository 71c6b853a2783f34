// measure_networks() reads the statistics of network namespaces, whichever program has made them.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/network_usage.hpp"

namespace meseta {

// For each path of a namespace. An empty one stands for the host's network, which does not count
// the traffic of a container apart. Refused: why there are no statistics. Any thread may call it.
[[nodiscard]] std::vector<Result<NetworkUsage>> measure_networks(
    const std::vector<std::string>& namespaces);

}  // namespace meseta
