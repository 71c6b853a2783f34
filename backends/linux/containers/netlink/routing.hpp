// Addresses, routes and neighbours are how a link reaches other computers by IPv4.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::netlink {

using Ip = std::uint32_t;  // 127.0.0.1 is 0x7f000001.
[[nodiscard]] std::string ip_text(Ip ip);

struct Address {
  Ip ip = 0;
  int prefix = 32;  // Bits of the network.
  friend auto operator<=>(const Address&, const Address&) = default;
};
// The primary address comes first.
[[nodiscard]] Result<std::vector<Address>> addresses(Socket& socket, const Link& link);
// Adds no route to the address's network.
[[nodiscard]] Result<void> add_address(Socket& socket, const Link& link, const Address& address);
[[nodiscard]] Result<void> remove_address(Socket& socket, const Link& link, const Address& address);

// A unicast route of the main table. Of several next hops, only the first is seen.
struct Route {
  Address to;
  int link = 0;
  Ip gateway = 0;              // 0: the destination is on the link.
  std::uint32_t priority = 0;  // The lowest one wins.
  std::uint32_t mtu = 0;       // 0: that of the link.
  friend auto operator<=>(const Route&, const Route&) = default;
};
[[nodiscard]] Result<std::vector<Route>> routes(Socket& socket);
// Returns the unicast routes of the other tables too, in which VPNs often have theirs.
[[nodiscard]] Result<std::vector<Route>> routes_of_all_tables(Socket& socket);
// The gateway is taken to be on the link, so routes can be added in any order.
[[nodiscard]] Result<void> add_route(Socket& socket, const Route& route);
// Does the same, but replaces a route with the same destination and priority.
[[nodiscard]] Result<void> replace_route(Socket& socket, const Route& route);

// A permanent entry of the ARP table.
struct Neighbour {
  Ip ip = 0;
  Mac mac{};
  friend auto operator<=>(const Neighbour&, const Neighbour&) = default;
};
[[nodiscard]] Result<std::vector<Neighbour>> neighbours(Socket& socket, const Link& link);
[[nodiscard]] Result<void> add_neighbour(Socket& socket, const Link& link,
                                         const Neighbour& neighbour);
[[nodiscard]] Result<void> remove_neighbour(Socket& socket, const Link& link, Ip ip);

// Lets a link of VXLAN send the frames for `peer.mac` to `peer.ip`.
[[nodiscard]] Result<void> add_vxlan_peer(Socket& socket, const Link& link, const Neighbour& peer,
                                          std::uint16_t port);

}  // namespace meseta::netlink
