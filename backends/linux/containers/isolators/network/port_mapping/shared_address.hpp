// These functions make a container's network namespace look like the host. It gets the host's MAC
// address, IP address and routes, and is connected to the host by a veth pair.
//
// Filters move packets between links without changing them. A link ignores packets for another MAC
// address, so every link on the path, even the host's lo, gets the MAC address of the public link.
// The links must also accept packets whose source is their own address or 127.0.0.1.
#pragma once

#include <string>

#include "backends/linux/containers/isolators/network/port_mapping/host_network.hpp"
#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta::port_mapping {

// The name of the container's end of the veth pair.
inline constexpr const char* kInnerLink = "eth0";

// Returns the name of the host's end of the veth pair for the container with this id. The name
// holds only the beginning of the id, and the link's alias holds the whole id.
[[nodiscard]] std::string veth_name(const std::string& container);

// Sets up the host's links to exchange packets with containers. It is safe to call again while
// containers are running.
[[nodiscard]] Result<void> prepare_host(netlink::Socket& socket, const HostNetwork& host);

// Creates the container's veth pair with its fixed filters, and configures the namespace `inside`.
// No port is routed to the container yet.
[[nodiscard]] Result<void> share_address(netlink::Socket& socket, const HostNetwork& host,
                                         const NetworkNamespace& inside,
                                         const std::string& container);

}  // namespace meseta::port_mapping
