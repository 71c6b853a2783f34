// The Tunnel is the link of a router that leads to all other routers: mw and the router's id with
// WireGuard, mv and the id with VXLAN. Its UDP port stays on the machine.
//
// All addresses of the private network are routed there, but for those of the router's own
// instances. WireGuard finds the peer of an address among its allowed IPs. With VXLAN the address
// is a neighbour that has the MAC of the peer.
#pragma once

#include <map>
#include <set>
#include <string>

#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"

namespace meseta::private_network {

// What fits into a packet of the link that has the machine's address, with either kind of tunnel.
[[nodiscard]] std::uint32_t private_mtu(Ip machine);

class Tunnel {
 public:
  // The router must outlive it.
  Tunnel(const Router& router, std::uint16_t port) : router_(router), port_(port) {}

  // Makes the key of the router if it has none.
  [[nodiscard]] Result<std::string> public_key() const;
  // A router that is alone gets no link.
  [[nodiscard]] Result<void> follow(const RouterTable& table, const RouterTable::Change& change);
  // Refused: the link is gone, as with the process of wireguard-go.
  [[nodiscard]] Result<void> check() const;
  [[nodiscard]] bool is_in_user_space() const;
  // Keeps packets in the tunnel at or below this size. With 0, only the size of the link counts.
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
  std::string name_;  // Empty: it has no link.
  std::uint32_t packet_limit_ = 0;
  std::map<Endpoint, std::set<Ip>> neighbours_;  // As the link has them.
};

}  // namespace meseta::private_network
