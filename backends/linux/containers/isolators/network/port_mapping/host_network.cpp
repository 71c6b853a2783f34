#include "backends/linux/containers/isolators/network/port_mapping/host_network.hpp"

#include <algorithm>

#include "engine/base/try.hpp"

namespace meseta::port_mapping {

namespace {

// Returns the link `name`, or the link of the default route if `name` is empty. Among several
// default routes it takes the first, because the kernel lists the preferred route first.
Result<netlink::Link> find_public_link(netlink::Socket& socket, const std::string& name,
                                       const std::vector<netlink::Route>& routes) {
  const auto links = netlink::links(socket);
  TRY(links);
  const auto route = std::find_if(routes.begin(), routes.end(),
                                  [](const auto& each) { return each.to.prefix == 0; });
  const int default_link = route == routes.end() ? 0 : route->link;
  for (const netlink::Link& link : *links) {
    if (name.empty() ? link.index == default_link : link.name == name) return link;
  }
  if (name.empty())
    return refuse("there is no default route; specify the network interface with --eth0-name");
  return refuse("--eth0-name: there is no network interface '" + name + "'");
}

}  // namespace

Result<HostNetwork> HostNetwork::read(netlink::Socket& socket, const std::string& link) {
  auto routes = netlink::routes(socket);
  TRY(routes);
  const auto found = find_public_link(socket, link, *routes);
  TRY(found);
  const auto unfit = [&](const char* why) {
    return refuse("the network interface " + found->name + why +
                  "; choose another with --eth0-name");
  };
  if (found->loopback || !found->mac) return unfit(" is not an Ethernet interface");
  const auto addresses = netlink::addresses(socket, *found);
  TRY(addresses);
  if (addresses->empty()) return unfit(" has no IPv4 address");
  const auto neighbours = netlink::neighbours(socket, *found);
  TRY(neighbours);
  std::erase_if(*routes, [&](const auto& route) { return route.link != found->index; });
  return HostNetwork{*found, addresses->front(), *std::move(routes), *neighbours};
}

}  // namespace meseta::port_mapping
