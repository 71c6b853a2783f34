// Link is a network interface, with its counters.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/netlink/socket.hpp"

namespace meseta::netlink {

using Mac = std::array<std::uint8_t, 6>;

struct Link {
  struct Counters {
    std::uint64_t packets = 0;
    std::uint64_t bytes = 0;
    std::uint64_t errors = 0;
    std::uint64_t dropped = 0;
  };
  int index = 0;
  std::string name;
  std::string alias;
  std::string qdisc;       // The kind of its root qdisc.
  std::optional<Mac> mac;  // None: its packets have no Ethernet header.
  std::uint32_t mtu = 0;
  int peer = 0;  // Of a veth: the index of its other end, in the namespace of that end.
  bool up = false;
  bool loopback = false;
  bool is_bridge = false;
  Counters received;
  Counters sent;
};

[[nodiscard]] Result<std::vector<Link>> links(Socket& socket);
[[nodiscard]] Result<std::optional<Link>> find_link(Socket& socket, const std::string& name);
// Refused also if there is no such link.
[[nodiscard]] Result<Link> get_link(Socket& socket, const std::string& name);

// A pair of links. What one of them sends, the other receives.
struct Veth {
  std::string name;
  std::string peer;
  int peer_namespace = -1;  // A descriptor; -1: the namespace of the socket.
};
[[nodiscard]] Result<void> add_veth(Socket& socket, const Veth& veth);

// Both kinds of tunnel send from the namespace in which they are made, also after a move.
// VXLAN learns no peers: see routing.hpp.
[[nodiscard]] Result<void> add_vxlan(Socket& socket, const std::string& name, std::uint16_t port);
// False: the kernel has no WireGuard.
[[nodiscard]] Result<bool> add_wireguard(Socket& socket, const std::string& name);

// What is absent stays as it is.
struct LinkChange {
  std::optional<std::string> alias;
  std::optional<Mac> mac;
  std::optional<std::uint32_t> mtu;
  std::optional<bool> up;
  // As the sysctls in net.ipv4.conf.
  std::optional<std::uint32_t> accept_local;
  std::optional<std::uint32_t> route_localnet;
  std::optional<std::uint32_t> rp_filter;
  std::optional<std::uint32_t> arp_ignore;
  std::optional<int> to_namespace;  // A descriptor. The link is down there.
};
[[nodiscard]] Result<void> change_link(Socket& socket, const Link& link, const LinkChange& change);

// Removes its peer, qdiscs and filters, too. Does nothing if the link is gone.
[[nodiscard]] Result<void> remove_link(Socket& socket, const Link& link);

}  // namespace meseta::netlink
