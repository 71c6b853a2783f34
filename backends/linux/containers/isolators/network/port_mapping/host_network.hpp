// HostNetwork describes the part of a machine's network that containers share: one link and one
// address.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/netlink/routing.hpp"

namespace meseta::port_mapping {

// Returns the loopback link, which has index 1 in every network namespace.
[[nodiscard]] inline netlink::Link loopback() { return {.index = 1, .name = "lo"}; }

struct HostNetwork {
  // The public link, through which the host reaches other machines. It always has a MAC address.
  netlink::Link link;
  netlink::Address address;
  std::vector<netlink::Route> routes;  // The routes that go through `link`.
  std::vector<netlink::Neighbour> neighbours;

  // Reads the settings of the link with the name `link`. If the name is empty, the link of the
  // default route is used.
  [[nodiscard]] static Result<HostNetwork> read(netlink::Socket& socket, const std::string& link);
};

}  // namespace meseta::port_mapping
