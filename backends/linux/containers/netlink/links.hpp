// A Link is a network interface together with its traffic counters.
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
  std::string qdisc;  // The kind of the link's root qdisc, such as `htb`.
  // The MAC address. It is unset if the link's packets have no Ethernet header.
  std::optional<Mac> mac;
  std::uint32_t mtu = 0;
  // For a veth, the index of its other end, which is valid in the namespace of that end.
  int peer = 0;
  bool up = false;
  bool loopback = false;
  bool is_bridge = false;
  Counters received;
  Counters sent;
};

[[nodiscard]] Result<std::vector<Link>> links(Socket& socket);
[[nodiscard]] Result<std::optional<Link>> find_link(Socket& socket, const std::string& name);
// Returns the link `name`. Unlike find_link(), it fails if there is no such link.
[[nodiscard]] Result<Link> get_link(Socket& socket, const std::string& name);

// A Veth is a pair of virtual links. Whatever one link sends, the other link receives.
struct Veth {
  std::string name;
  std::string peer;
  // A descriptor of the namespace for `peer`, or -1 for the namespace of the socket.
  int peer_namespace = -1;
};
[[nodiscard]] Result<void> add_veth(Socket& socket, const Veth& veth);

// Adds a VXLAN link. It does not learn peers, so add them with add_vxlan_peer() (routing.hpp).
// VXLAN and WireGuard links send their packets from the namespace in which they were created, even
// after they are moved to another namespace.
[[nodiscard]] Result<void> add_vxlan(Socket& socket, const std::string& name, std::uint16_t port);
// Adds a WireGuard link. Returns false if the kernel does not support WireGuard.
[[nodiscard]] Result<bool> add_wireguard(Socket& socket, const std::string& name);

// A LinkChange lists the settings to change on a link. Settings without a value stay unchanged.
struct LinkChange {
  std::optional<std::string> alias;
  std::optional<Mac> mac;
  std::optional<std::uint32_t> mtu;
  std::optional<bool> up;
  // The next four fields correspond to the sysctls with the same names in net.ipv4.conf.
  std::optional<std::uint32_t> accept_local;
  std::optional<std::uint32_t> route_localnet;
  std::optional<std::uint32_t> rp_filter;
  std::optional<std::uint32_t> arp_ignore;
  // A descriptor of the namespace to move the link to. The link is down after the move.
  std::optional<int> to_namespace;
};
[[nodiscard]] Result<void> change_link(Socket& socket, const Link& link, const LinkChange& change);

// Removes `link` together with its veth peer, qdiscs and filters. Does nothing if the link does not
// exist.
[[nodiscard]] Result<void> remove_link(Socket& socket, const Link& link);

}  // namespace meseta::netlink
