#include "backends/linux/containers/netlink/routing.hpp"

#include <arpa/inet.h>
#include <netlink/route/addr.h>
#include <netlink/route/neighbour.h>
#include <netlink/route/route.h>

#include <cerrno>
#include <cstring>

#include "backends/linux/containers/netlink/libnl.hpp"

namespace meseta::netlink {

namespace {

Owned<nl_addr> to_libnl(const Address& address) {
  const std::uint32_t bytes = htonl(address.ip);
  auto converted = own(nl_addr_build(AF_INET, &bytes, sizeof bytes));
  nl_addr_set_prefixlen(converted.get(), address.prefix);
  return converted;
}

// Converts a libnl address. Returns 0.0.0.0/0 if `from` is null or is not an IPv4 address.
Address address_of(const nl_addr* from) {
  std::uint32_t bytes = 0;
  if (from == nullptr || nl_addr_get_len(from) != sizeof bytes) return {0, 0};
  std::memcpy(&bytes, nl_addr_get_binary_addr(from), sizeof bytes);
  return {ntohl(bytes), static_cast<int>(nl_addr_get_prefixlen(from))};
}

std::string address_text(const Address& address) {
  return ip_text(address.ip) + "/" + std::to_string(address.prefix);
}

Result<std::vector<Route>> list_routes(Socket& socket, bool only_main) {
  std::vector<Route> all;
  const auto add = [&](rtnl_route* route) {
    rtnl_nexthop* const hop = rtnl_route_nexthop_n(route, 0);
    if (hop == nullptr || (only_main && rtnl_route_get_table(route) != RT_TABLE_MAIN)) return;
    if (rtnl_route_get_type(route) != RTN_UNICAST) return;
    all.push_back({.to = address_of(rtnl_route_get_dst(route)),
                   .link = rtnl_route_nh_get_ifindex(hop),
                   .gateway = address_of(rtnl_route_nh_get_gateway(hop)).ip,
                   .priority = rtnl_route_get_priority(route)});
    rtnl_route_get_metric(route, RTAX_MTU, &all.back().mtu);
  };
  return socket
      .send({.what = "list routes",
             .build = query(RTM_GETROUTE, NLM_F_DUMP, rtmsg{.rtm_family = AF_INET}),
             .read = each<rtnl_route>(add)})
      .transform([&] { return std::move(all); });
}

Result<void> send_route(Socket& socket, const Route& route, int flags) {
  const auto object = own(rtnl_route_alloc());
  rtnl_route_set_dst(object.get(), to_libnl(route.to).get());
  rtnl_route_set_priority(object.get(), route.priority);
  if (route.mtu != 0) rtnl_route_set_metric(object.get(), RTAX_MTU, route.mtu);
  rtnl_nexthop* const hop = rtnl_route_nh_alloc();
  CHECK(hop != nullptr);
  rtnl_route_nh_set_ifindex(hop, route.link);
  if (route.gateway != 0) {
    rtnl_route_nh_set_gateway(hop, to_libnl({route.gateway}).get());
    rtnl_route_nh_set_flags(hop, RTNH_F_ONLINK);
  }
  rtnl_route_add_nexthop(object.get(), hop);  // The route takes ownership of `hop`.
  return socket.send(
      {.what = "add route to " + address_text(route.to),
       .build = [&](nl_msg** to) { return rtnl_route_build_add_request(object.get(), flags, to); },
       .ignored_errors = {EEXIST}});  // EEXIST means that an identical route already exists.
}

}  // namespace

std::string ip_text(Ip ip) {
  const in_addr address{htonl(ip)};
  std::array<char, INET_ADDRSTRLEN> text{};
  return inet_ntop(AF_INET, &address, text.data(), INET_ADDRSTRLEN);
}

Result<std::vector<Address>> addresses(Socket& socket, const Link& link) {
  std::vector<Address> all;
  const auto add = [&](rtnl_addr* address) {
    if (rtnl_addr_get_ifindex(address) != link.index) return;
    all.push_back(address_of(rtnl_addr_get_local(address)));
  };
  return socket
      .send({.what = "list addresses of " + link.name,
             .build = query(RTM_GETADDR, NLM_F_DUMP, ifaddrmsg{.ifa_family = AF_INET}),
             .read = each<rtnl_addr>(add)})
      .transform([&] { return std::move(all); });
}

Result<void> add_address(Socket& socket, const Link& link, const Address& address) {
  const auto object = own(rtnl_addr_alloc());
  rtnl_addr_set_ifindex(object.get(), link.index);
  rtnl_addr_set_local(object.get(), to_libnl(address).get());
  rtnl_addr_set_flags(object.get(), IFA_F_NOPREFIXROUTE);
  return socket.send(
      {.what = "add address " + address_text(address) + " to " + link.name,
       .build = [&](nl_msg** to) { return rtnl_addr_build_add_request(object.get(), 0, to); }});
}

Result<void> remove_address(Socket& socket, const Link& link, const Address& address) {
  const auto object = own(rtnl_addr_alloc());
  rtnl_addr_set_ifindex(object.get(), link.index);
  rtnl_addr_set_local(object.get(), to_libnl(address).get());
  return socket.send(
      {.what = "remove address " + address_text(address) + " from " + link.name,
       .build = [&](nl_msg** to) { return rtnl_addr_build_delete_request(object.get(), 0, to); }});
}

Result<std::vector<Route>> routes(Socket& socket) { return list_routes(socket, true); }

Result<std::vector<Route>> routes_of_all_tables(Socket& socket) {
  return list_routes(socket, false);
}

Result<void> add_route(Socket& socket, const Route& route) { return send_route(socket, route, 0); }

Result<void> replace_route(Socket& socket, const Route& route) {
  return send_route(socket, route, NLM_F_REPLACE);
}

Result<std::vector<Neighbour>> neighbours(Socket& socket, const Link& link) {
  std::vector<Neighbour> all;
  const auto add = [&](rtnl_neigh* entry) {
    const nl_addr* const mac = rtnl_neigh_get_lladdr(entry);
    if (mac == nullptr || nl_addr_get_len(mac) != sizeof(Mac)) return;
    if (rtnl_neigh_get_ifindex(entry) != link.index) return;
    if (rtnl_neigh_get_state(entry) != NUD_PERMANENT) return;
    all.push_back({.ip = address_of(rtnl_neigh_get_dst(entry)).ip});
    std::memcpy(all.back().mac.data(), nl_addr_get_binary_addr(mac), sizeof(Mac));
  };
  return socket
      .send({.what = "list neighbours of " + link.name,
             .build = query(RTM_GETNEIGH, NLM_F_DUMP, ndmsg{.ndm_family = AF_INET}),
             .read = each<rtnl_neigh>(add)})
      .transform([&] { return std::move(all); });
}

Result<void> add_neighbour(Socket& socket, const Link& link, const Neighbour& neighbour) {
  const auto object = own(rtnl_neigh_alloc());
  const auto mac = own(nl_addr_build(AF_LLC, neighbour.mac.data(), sizeof(Mac)));
  rtnl_neigh_set_ifindex(object.get(), link.index);
  rtnl_neigh_set_dst(object.get(), to_libnl({neighbour.ip}).get());
  rtnl_neigh_set_lladdr(object.get(), mac.get());
  rtnl_neigh_set_state(object.get(), NUD_PERMANENT);
  const auto build = [&](nl_msg** to) {
    return rtnl_neigh_build_add_request(object.get(), NLM_F_CREATE | NLM_F_REPLACE, to);
  };
  return socket.send(
      {.what = "add neighbour " + ip_text(neighbour.ip) + " to " + link.name, .build = build});
}

Result<void> remove_neighbour(Socket& socket, const Link& link, Ip ip) {
  const auto object = own(rtnl_neigh_alloc());
  rtnl_neigh_set_ifindex(object.get(), link.index);
  rtnl_neigh_set_dst(object.get(), to_libnl({ip}).get());
  return socket.send(
      {.what = "remove neighbour " + ip_text(ip) + " from " + link.name,
       .build = [&](nl_msg** to) { return rtnl_neigh_build_delete_request(object.get(), 0, to); },
       .ignored_errors = {ENOENT}});
}

// The message is built by hand, because libnl has no setter for the port.
Result<void> add_vxlan_peer(Socket& socket, const Link& link, const Neighbour& peer,
                            std::uint16_t port) {
  const auto build = [&](nl_msg** to) {
    const ndmsg header{.ndm_family = AF_BRIDGE,
                       .ndm_ifindex = link.index,
                       .ndm_state = NUD_PERMANENT,
                       .ndm_flags = NTF_SELF};
    int error = query(RTM_NEWNEIGH, NLM_F_CREATE | NLM_F_REPLACE, header)(to);
    if (error == 0) error = nla_put(*to, NDA_LLADDR, sizeof(Mac), peer.mac.data());
    if (error == 0) error = nla_put_u32(*to, NDA_DST, htonl(peer.ip));
    return error == 0 ? nla_put_u16(*to, NDA_PORT, htons(port)) : error;
  };
  return socket.send({.what = "add peer " + ip_text(peer.ip) + " to " + link.name, .build = build});
}

}  // namespace meseta::netlink
