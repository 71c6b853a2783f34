#include "backends/linux/containers/isolators/network/port_mapping/shared_address.hpp"

#include "backends/linux/containers/isolators/network/port_mapping/port_switch.hpp"

namespace meseta::port_mapping {

namespace {

// The veth's MTU must fit the large packets that a loopback link sends. For traffic to the outside,
// the container's routes have the MTU of the public link.
constexpr std::uint32_t kVethMtu = 65'535;

// Disables IPv6 on `link`, because only IPv4 is mapped. Errors are ignored, because a kernel
// without IPv6 does not have the setting.
void disable_ipv6(const std::string& link) {
  static_cast<void>(set_network_setting("ipv6/conf/" + link + "/disable_ipv6", "1"));
}

// Copies the host's addresses, routes and neighbours into the container's namespace. The calling
// thread must be in that namespace.
Result<void> copy_host_network(const HostNetwork& host) {
  disable_ipv6(kInnerLink);
  auto socket = netlink::Socket::open();
  TRY(socket);
  const auto eth0 = get_link(*socket, kInnerLink);
  TRY(eth0);
  TRY(install(*socket, loopback(), container_loopback_filters(eth0->index)));
  TRY(change_link(*socket, loopback(), {.mac = host.link.mac, .up = true}));
  TRY(change_link(*socket, *eth0,
                  {.mac = host.link.mac,
                   .mtu = kVethMtu,
                   .up = true,
                   .accept_local = 1,
                   .route_localnet = 1,
                   // 2 is the loose mode. Unlike 0, it overrides a strict mode that is set for all
                   // links.
                   .rp_filter = 2,
                   .arp_ignore = 8}));  // Only the host answers ARP requests.
  TRY(add_address(*socket, *eth0, host.address));
  for (netlink::Route route : host.routes) {
    route.link = eth0->index;
    if (route.mtu == 0) route.mtu = host.link.mtu;
    TRY(add_route(*socket, route));
  }
  for (const auto& neighbour : host.neighbours) TRY(add_neighbour(*socket, *eth0, neighbour));
  return {};
}

}  // namespace

std::string veth_name(const std::string& container) {
  constexpr std::size_t kNameBytesMax = 15;
  std::string name = "meseta" + container;
  std::erase(name, '-');
  return name.substr(0, kNameBytesMax);
}

Result<void> prepare_host(netlink::Socket& socket, const HostNetwork& host) {
  auto ports = PortSwitch::open(socket, host.link);
  TRY(ports);
  TRY(install(socket, host.link, public_link_filters(host)));
  TRY(install(socket, loopback(), host_loopback_filters(host)));
  TRY(change_link(socket, loopback(),
                  {.mac = host.link.mac, .accept_local = 1, .route_localnet = 1}));
  return ports->remove_dead_filters();
}

Result<void> share_address(netlink::Socket& socket, const HostNetwork& host,
                           const NetworkNamespace& inside, const std::string& container) {
  const std::string name = veth_name(container);
  TRY(add_veth(socket, {.name = name, .peer = kInnerLink, .peer_namespace = inside.descriptor()}));
  disable_ipv6(name);
  const auto veth = get_link(socket, name);
  TRY(veth);
  TRY(install(socket, *veth, veth_filters(host)));
  // The host has no route through the veth, so rp_filter makes it drop every packet that the veth's
  // filters do not redirect.
  TRY(change_link(
      socket, *veth,
      {.alias = container, .mac = host.link.mac, .mtu = kVethMtu, .up = true, .rp_filter = 1}));
  return inside.run([&] { return copy_host_network(host); });
}

}  // namespace meseta::port_mapping
