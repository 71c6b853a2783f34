// These functions manage the IPv4 addresses, routes and neighbours through which a link reaches
// other machines.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::netlink {

// An IPv4 address in host byte order. For example, 127.0.0.1 is 0x7f000001.
using Ip = std::uint32_t;
[[nodiscard]] std::string ip_text(Ip ip);

struct Address {
  Ip ip = 0;
  int prefix = 32;  // The length of the network prefix in bits.
  friend auto operator<=>(const Address&, const Address&) = default;
};
// Returns the IPv4 addresses of `link`, with the primary address first.
[[nodiscard]] Result<std::vector<Address>> addresses(Socket& socket, const Link& link);
// Adds `address` to `link`, without adding a route to the address's network.
[[nodiscard]] Result<void> add_address(Socket& socket, const Link& link, const Address& address);
[[nodiscard]] Result<void> remove_address(Socket& socket, const Link& link, const Address& address);

// A Route is a unicast route in the main routing table. If a route has several next hops, only the
// first is reported.
struct Route {
  Address to;
  int link = 0;
  Ip gateway = 0;  // The next hop, or 0 if the destination is directly on the link.
  // Among routes to the same destination, the route with the lowest value wins.
  std::uint32_t priority = 0;
  std::uint32_t mtu = 0;  // The route's MTU, or 0 to use the link's MTU.
  friend auto operator<=>(const Route&, const Route&) = default;
};
[[nodiscard]] Result<std::vector<Route>> routes(Socket& socket);
// Returns the unicast routes of all routing tables. VPNs often keep their routes outside of the
// main table.
[[nodiscard]] Result<std::vector<Route>> routes_of_all_tables(Socket& socket);
// Adds `route`. Its gateway is declared to be directly on the link, so routes can be added in any
// order.
[[nodiscard]] Result<void> add_route(Socket& socket, const Route& route);
// Like add_route(), but replaces an existing route with the same destination and priority.
[[nodiscard]] Result<void> replace_route(Socket& socket, const Route& route);

// A Neighbour is a permanent entry in the ARP table.
struct Neighbour {
  Ip ip = 0;
  Mac mac{};
  friend auto operator<=>(const Neighbour&, const Neighbour&) = default;
};
[[nodiscard]] Result<std::vector<Neighbour>> neighbours(Socket& socket, const Link& link);
[[nodiscard]] Result<void> add_neighbour(Socket& socket, const Link& link,
                                         const Neighbour& neighbour);
[[nodiscard]] Result<void> remove_neighbour(Socket& socket, const Link& link, Ip ip);

// Makes the VXLAN `link` send the frames for `peer.mac` to `peer.ip` at the UDP `port`.
[[nodiscard]] Result<void> add_vxlan_peer(Socket& socket, const Link& link, const Neighbour& peer,
                                          std::uint16_t port);

}  // namespace meseta::netlink
