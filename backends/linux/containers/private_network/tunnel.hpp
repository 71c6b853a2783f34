// A Tunnel is the link that connects a router to all other routers. Its name is `mw` (WireGuard) or
// `mv` (VXLAN) followed by the router's id. Its UDP socket stays in the machine's network
// namespace.
//
// All addresses of the private network are routed into the tunnel, except the addresses of the
// router's own instances. WireGuard finds the peer for an address through the peers' allowed IPs.
// With VXLAN, each address has a neighbour entry with the MAC address of its peer.
#pragma once

#include <map>
#include <set>
#include <string>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"

namespace meseta::private_network {

// Returns the MTU for the private network. Such a packet, plus the headers of either kind of
// tunnel, fits through the link with the address `machine` and through the link of the default
// route.
[[nodiscard]] std::uint32_t private_mtu(Ip machine);

class Tunnel {
 public:
  // `router` must outlive the tunnel.
  Tunnel(const Router& router, std::uint16_t port) : router_(router), port_(port) {}

  // Returns the router's public WireGuard key. Generates a key pair first if the router has none.
  [[nodiscard]] Result<std::string> public_key() const;
  // Applies `change` to the tunnel's link and peers. A router without peers has no tunnel link.
  [[nodiscard]] Result<void> apply_change(const RouterTable& table,
                                          const RouterTable::Change& change);
  // Fails if the tunnel's link has disappeared, which happens when wireguard-go exits.
  [[nodiscard]] Result<void> check() const;
  [[nodiscard]] bool is_in_user_space() const;
  // Limits the packets in the tunnel to `bytes`. With 0, only the link's MTU applies.
  [[nodiscard]] Result<void> limit_packets(const RouterTable& table, std::uint32_t bytes);
  [[nodiscard]] std::uint32_t packet_limit() const { return packet_limit_; }

 private:
  [[nodiscard]] Result<void> make_link(const RouterTable& table, const std::string& name) const;
  [[nodiscard]] Result<netlink::Link> ensure_link(netlink::Socket& inside,
                                                  const RouterTable& table);
  [[nodiscard]] Result<void> configure_wireguard(const RouterTable& table,
                                                 const std::set<Endpoint>* only);
  [[nodiscard]] Result<void> configure_vxlan(netlink::Socket& inside, const netlink::Link& link,
                                             const RouterTable& table,
                                             const std::set<Endpoint>* only);

  const Router& router_;
  std::uint16_t port_;
  std::string name_;  // The name of the tunnel's link, or empty if there is no link.
  std::uint32_t packet_limit_ = 0;
  // The addresses that are currently configured on the link for each peer.
  std::map<Endpoint, std::set<Ip>> neighbours_;
};

}  // namespace meseta::private_network
