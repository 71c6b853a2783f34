// The filter layout says which filters steer packets between containers, host and outside.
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
// Ports are in a table with a bucket for each upper byte, so a packet meets few filters however
// many containers there are. The place of a filter follows from its block. So it is found and
// removed without a search, and without a record.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "backends/linux/containers/isolators/network/port_mapping/host_network.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/port_block.hpp"
#include "backends/linux/containers/netlink/filters.hpp"

namespace meseta::port_mapping {

inline constexpr std::uint32_t kBucketPorts = 256;  // A block in the table has at most so many.
inline constexpr std::uint32_t kEphemeralPortsMin = 16;

// What a link has whichever ports are used.
struct FixedFilters {
  std::vector<std::pair<netlink::FilterTable, std::uint32_t>> tables;  // With their buckets.
  std::vector<netlink::Filter> filters;
};
[[nodiscard]] FixedFilters public_link_filters(const HostNetwork& host);
[[nodiscard]] FixedFilters host_loopback_filters(const HostNetwork& host);
[[nodiscard]] FixedFilters veth_filters(const HostNetwork& host);
[[nodiscard]] FixedFilters container_loopback_filters(int eth0);

// On the public link and the host's lo.
[[nodiscard]] netlink::Filter to_container(PortBlock ports, int veth);
// On the public link. One filter with an action for each container would end at 32 of them.
[[nodiscard]] netlink::Filter copy_to_container(PortBlock ephemeral, int veth);
// On the container's lo.
[[nodiscard]] netlink::Filter within_container(PortBlock ports);
// On the veth. The ephemeral block can have any size.
[[nodiscard]] netlink::Filter from_ports(PortBlock ports, int public_link);
[[nodiscard]] netlink::Filter from_ephemeral_ports(PortBlock ephemeral, int public_link);
[[nodiscard]] netlink::FilterPlace ephemeral_ports_place();

// The ports of a filter above. None: it is another one.
[[nodiscard]] std::optional<PortBlock> ports_of(const netlink::Filter& filter);
// Whether it is one of to_container() or copy_to_container(), and its veth is gone.
[[nodiscard]] bool leads_nowhere(const netlink::Filter& filter);

}  // namespace meseta::port_mapping
