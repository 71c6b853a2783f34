#include "backends/linux/containers/netlink/links.hpp"

#include <linux/ip.h>
#include <net/if.h>
#include <netlink/route/link.h>
#include <netlink/route/link/inet.h>
#include <netlink/route/link/veth.h>
#include <netlink/route/link/vxlan.h>

#include <cerrno>
#include <cstring>

#include "backends/linux/containers/netlink/libnl.hpp"
#include "engine/base/try.hpp"

namespace meseta::netlink {

namespace {

Link link_of(rtnl_link* from) {
  const auto text = [](const char* value) { return value == nullptr ? "" : value; };
  const auto count = [from](rtnl_link_stat_id_t id) { return rtnl_link_get_stat(from, id); };
  const unsigned flags = rtnl_link_get_flags(from);
  Link link{.index = rtnl_link_get_ifindex(from),
            .name = text(rtnl_link_get_name(from)),
            .alias = text(rtnl_link_get_ifalias(from)),
            .qdisc = text(rtnl_link_get_qdisc(from)),
            .mtu = rtnl_link_get_mtu(from),
            .peer = rtnl_link_get_link(from),
            .up = (flags & IFF_UP) != 0,
            .loopback = (flags & IFF_LOOPBACK) != 0,
            .is_bridge = std::string(text(rtnl_link_get_type(from))) == "bridge",
            .received = {count(RTNL_LINK_RX_PACKETS), count(RTNL_LINK_RX_BYTES),
                         count(RTNL_LINK_RX_ERRORS), count(RTNL_LINK_RX_DROPPED)},
            .sent = {count(RTNL_LINK_TX_PACKETS), count(RTNL_LINK_TX_BYTES),
                     count(RTNL_LINK_TX_ERRORS), count(RTNL_LINK_TX_DROPPED)}};
  const nl_addr* const mac = rtnl_link_get_addr(from);
  if (mac != nullptr && nl_addr_get_len(mac) == sizeof(Mac)) {
    std::memcpy(link.mac.emplace().data(), nl_addr_get_binary_addr(mac), sizeof(Mac));
  }
  return link;
}

}  // namespace

Result<std::vector<Link>> links(Socket& socket) {
  std::vector<Link> all;
  return socket
      .send({.what = "list links",
             .build = query(RTM_GETLINK, NLM_F_DUMP, ifinfomsg{}),
             .read = each<rtnl_link>([&](rtnl_link* link) { all.push_back(link_of(link)); })})
      .transform([&] { return std::move(all); });
}

Result<std::optional<Link>> find_link(Socket& socket, const std::string& name) {
  std::optional<Link> found;
  return socket
      .send({.what = "find link " + name,
             .build = [&](nl_msg** to) { return rtnl_link_build_get_request(0, name.c_str(), to); },
             .read = each<rtnl_link>([&](rtnl_link* link) { found = link_of(link); }),
             .ignored_errors = {ENODEV,
                                ERANGE}})  // ERANGE means that the name is too long for any link.
      .transform([&] { return std::move(found); });
}

Result<Link> get_link(Socket& socket, const std::string& name) {
  auto found = find_link(socket, name);
  TRY(found);
  if (!*found) return refuse("find link " + name + ": " + strerror(ENODEV));
  return **std::move(found);
}

Result<void> add_veth(Socket& socket, const Veth& veth) {
  const auto link = own(rtnl_link_veth_alloc());
  const auto peer = own(rtnl_link_veth_get_peer(link.get()));
  rtnl_link_set_name(link.get(), veth.name.c_str());
  rtnl_link_set_name(peer.get(), veth.peer.c_str());
  if (veth.peer_namespace >= 0) rtnl_link_set_ns_fd(peer.get(), veth.peer_namespace);
  // Ask for one queue per direction. Otherwise the kernel creates queues for each CPU, and then
  // takes time to remove the extra queues again.
  for (rtnl_link* const end : {link.get(), peer.get()}) {
    rtnl_link_set_num_rx_queues(end, 1);
    rtnl_link_set_num_tx_queues(end, 1);
  }
  const auto build = [&](nl_msg** to) {
    return rtnl_link_build_add_request(link.get(), NLM_F_CREATE | NLM_F_EXCL, to);
  };
  return socket.send({.what = "add link " + veth.name, .build = build});
}

Result<void> add_vxlan(Socket& socket, const std::string& name, std::uint16_t port) {
  const auto link = own(rtnl_link_vxlan_alloc());
  rtnl_link_set_name(link.get(), name.c_str());
  rtnl_link_vxlan_set_id(link.get(), 1);
  rtnl_link_vxlan_set_port(link.get(), port);
  rtnl_link_vxlan_disable_learning(link.get());
  // UDP checksums allow the receiver to merge packets.
  rtnl_link_vxlan_set_udp_csum(link.get(), 1);
  const auto build = [&](nl_msg** to) {
    return rtnl_link_build_add_request(link.get(), NLM_F_CREATE | NLM_F_EXCL, to);
  };
  return socket.send({.what = "add link " + name, .build = build});
}

Result<bool> add_wireguard(Socket& socket, const std::string& name) {
  const auto link = own(rtnl_link_alloc());
  rtnl_link_set_name(link.get(), name.c_str());
  rtnl_link_set_type(link.get(), "wireguard");
  const auto build = [&](nl_msg** to) {
    return rtnl_link_build_add_request(link.get(), NLM_F_CREATE | NLM_F_EXCL, to);
  };
  TRY(socket.send({.what = "add link " + name, .build = build, .ignored_errors = {EOPNOTSUPP}}));
  return find_link(socket, name).transform([](const auto& found) { return found.has_value(); });
}

Result<void> change_link(Socket& socket, const Link& link, const LinkChange& change) {
  const auto wanted = own(rtnl_link_alloc());
  rtnl_link_set_ifindex(wanted.get(), link.index);
  if (change.alias) rtnl_link_set_ifalias(wanted.get(), change.alias->c_str());
  if (change.mac) {
    const auto mac = own(nl_addr_build(AF_LLC, change.mac->data(), sizeof(Mac)));
    rtnl_link_set_addr(wanted.get(), mac.get());
  }
  if (change.to_namespace) rtnl_link_set_ns_fd(wanted.get(), *change.to_namespace);
  if (change.mtu) rtnl_link_set_mtu(wanted.get(), *change.mtu);
  if (change.up) (*change.up ? rtnl_link_set_flags : rtnl_link_unset_flags)(wanted.get(), IFF_UP);
  for (const auto& [id, value] : {std::pair(IPV4_DEVCONF_ACCEPT_LOCAL, change.accept_local),
                                  {IPV4_DEVCONF_ROUTE_LOCALNET, change.route_localnet},
                                  {IPV4_DEVCONF_RP_FILTER, change.rp_filter},
                                  {IPV4_DEVCONF_ARP_IGNORE, change.arp_ignore}}) {
    if (value) rtnl_link_inet_set_conf(wanted.get(), id, *value);
  }
  const auto build = [&](nl_msg** to) { return rtnl_link_build_add_request(wanted.get(), 0, to); };
  return socket.send({.what = "change link " + link.name, .build = build});
}

Result<void> remove_link(Socket& socket, const Link& link) {
  return socket.send({.what = "remove link " + link.name,
                      .build = query(RTM_DELLINK, 0, ifinfomsg{.ifi_index = link.index}),
                      .ignored_errors = {ENODEV}});
}

}  // namespace meseta::netlink
