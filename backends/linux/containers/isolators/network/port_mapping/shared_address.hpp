// A shared address is what lets a container's namespace pass for the host: the same MAC address, IP
// address and routes, behind a veth pair.
//
// Filters move packets between links and do not change them. A link ignores packets for another MAC
// address, so all links on the way have that of the public link, even the host's lo. They must
// also accept packets that come from their own address, or from 127.0.0.1.
#pragma once

#include <string>

#include "backends/linux/containers/isolators/network/port_mapping/host_network.hpp"
#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta::port_mapping {

inline constexpr const char* kInnerLink = "eth0";  // The container's end of the pair.

// The name of the host's end. Its alias is the whole id.
[[nodiscard]] std::string veth_name(const std::string& container);

// Lets the host exchange packets with containers. It can be done again while they run.
[[nodiscard]] Result<void> prepare_host(netlink::Socket& socket, const HostNetwork& host);

// Makes the pair with its fixed filters. No port leads there yet.
[[nodiscard]] Result<void> share_address(netlink::Socket& socket, const HostNetwork& host,
                                         const NetworkNamespace& inside,
                                         const std::string& container);

}  // namespace meseta::port_mapping
