// This file defines the traffic filters that steer packets between the containers, the host and the
// outside network.
//
//     received by        packet                                  is sent by
//     public link        to a port of a container                its veth
//                        ARP, and ICMP but echo requests         a copy by each veth
//     host's lo          to a port of a container                its veth
//     veth               to the host's address or 127.0.0.0/8    the host's lo
//                        from a port of the container            the public link
//                        ARP and ICMP                            the public link
//     container's lo     to a port that is not its own           its eth0, the peer of its veth
//
// The port filters are in a hash table with one bucket for each value of a port's upper byte. A
// packet is therefore tested against only a few filters, regardless of the number of containers. A
// filter's position is computed from its block of ports, so the filter can be found and removed
// without a search and without any stored record.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "backends/linux/containers/isolators/network/port_mapping/host_network.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/port_block.hpp"
#include "backends/linux/containers/netlink/filters.hpp"

namespace meseta::port_mapping {

// The number of ports per bucket. No block in the hash table is larger.
inline constexpr std::uint32_t kBucketPorts = 256;
inline constexpr std::uint32_t kEphemeralPortsMin = 16;

// The tables and filters that a link always has, regardless of which ports are in use.
struct FixedFilters {
  // The tables, each with its number of buckets.
  std::vector<std::pair<netlink::FilterTable, std::uint32_t>> tables;
  std::vector<netlink::Filter> filters;
};
[[nodiscard]] FixedFilters public_link_filters(const HostNetwork& host);
[[nodiscard]] FixedFilters host_loopback_filters(const HostNetwork& host);
[[nodiscard]] FixedFilters veth_filters(const HostNetwork& host);
[[nodiscard]] FixedFilters container_loopback_filters(int eth0);

// Returns the filter that redirects packets for `ports` to a container's `veth`. It belongs on the
// public link and on the host's lo.
[[nodiscard]] netlink::Filter to_container(PortBlock ports, int veth);
// Returns the filter on the public link that copies ARP and ICMP packets to a container's `veth`.
// Each container has its own filter, because one filter can have at most 32 actions.
[[nodiscard]] netlink::Filter copy_to_container(PortBlock ephemeral, int veth);
// Returns the filter on a container's lo that keeps packets for the container's own `ports` inside
// the container.
[[nodiscard]] netlink::Filter within_container(PortBlock ports);
// These two functions return the filters on a container's veth that redirect packets from the
// container's ports to the public link. The ephemeral block may be larger than kBucketPorts.
[[nodiscard]] netlink::Filter from_ports(PortBlock ports, int public_link);
[[nodiscard]] netlink::Filter from_ephemeral_ports(PortBlock ephemeral, int public_link);
[[nodiscard]] netlink::FilterPlace ephemeral_ports_place();

// Returns the ports that `filter` matches if it is one of the port filters that this file defines.
// Otherwise returns nothing.
[[nodiscard]] std::optional<PortBlock> ports_of(const netlink::Filter& filter);
// Returns true if `filter` was made by to_container() or copy_to_container(), and its veth has been
// removed.
[[nodiscard]] bool is_dangling(const netlink::Filter& filter);

}  // namespace meseta::port_mapping
