// HostNetwork is the part of a computer's network that containers share: one link, one address.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/netlink/routing.hpp"

namespace meseta::port_mapping {

// The loopback link has the first index in each namespace.
[[nodiscard]] inline netlink::Link loopback() { return {.index = 1, .name = "lo"}; }

struct HostNetwork {
  netlink::Link link;  // The public link. It has a MAC address.
  netlink::Address address;
  std::vector<netlink::Route> routes;  // Through the link.
  std::vector<netlink::Neighbour> neighbours;

  // `link`: its name; empty: the link of the default route.
  [[nodiscard]] static Result<HostNetwork> read(netlink::Socket& socket, const std::string& link);
};

}  // namespace meseta::port_mapping
