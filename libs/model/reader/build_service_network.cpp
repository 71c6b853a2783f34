#include "model/reader/build_service_network.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/build_service_parts.hpp"
#include "services/network/network_messages.hpp"

namespace meseta {

namespace {

std::vector<services::PublishedPort> build_published(const scenario::ServiceOrJob& from,
                                                     const Building& building) {
  std::vector<services::PublishedPort> published;
  std::set<std::uint32_t> keys;
  for (const scenario::Publish& one : from.publish()) {
    published.push_back({.port = static_cast<std::uint16_t>(one.port()),
                         .to = static_cast<std::uint16_t>(one.to() == 0 ? one.port() : one.to()),
                         .udp = one.protocol() == scenario::Port::UDP,
                         .loopback = one.loopback(),
                         .keeps_client_ip = one.keep_client_address()});
    if (keys.insert(published.back().key()).second) continue;
    building.refuse(one, "port",
                    "the port " + services::port_text(published.back().key()) +
                        " is published twice; expected each port once");
  }
  return published;
}

// If a service has an HTTP or TCP health check but no `ports`, adds the published port that the
// check uses to the task's ports. The other published ports are not added, because any change to a
// task's ports replaces its instances.
void add_checked_port(const scenario::ServiceOrJob& from, const Building& building,
                      services::ServiceSpec& spec) {
  const CheckKind kind = spec.task.health.kind;
  if (!from.ports().empty() || (kind != CheckKind::Http && kind != CheckKind::Tcp)) return;
  for (const services::PublishedPort& one : spec.terms.published) {
    const std::string& named = from.health().port();
    if (!one.udp && (named.empty() || named == std::to_string(one.to)))
      return spec.task.private_ports.push_back({.inner = one.to, .host = one.to});
  }
  building.refuse(from.health(), "port",
                  "the health check's TCP port is not one of the service's ports; expected a port "
                  "listed in 'ports' or 'publish'");
}

void build_private_ports(const scenario::ServiceOrJob& from, const Building& building,
                         services::ServiceSpec& spec) {
  for (const scenario::Port& port : from.ports()) {
    if (port.host() != 0) {
      building.refuse(port, "host",
                      "in the private network, the key 'ports' cannot open a port on the agent; "
                      "expected publish: [\"" +
                          std::to_string(port.host()) + ":" + std::to_string(port.port()) + "\"]");
    } else if (port.port() == 0) {
      building.refuse(port, "port",
                      "in the private network, each port needs a port number, such as 80");
    }
  }
  spec.task.private_ports = std::exchange(spec.task.ports, {});
  for (services::Port& port : spec.task.private_ports) port.host = port.inner;
  add_checked_port(from, building, spec);
}

// Validates the `aliases` of `from`, and returns them sorted. `from` is a service or an item of a
// service's `networks`.
template <class Message>
std::vector<std::string> build_aliases(const Message& from, const Building& building) {
  for (int i = 0; i < from.aliases_size(); ++i) {
    if (services::is_network_name(from.aliases(i)) && services::parse_ip(from.aliases(i)) == 0)
      continue;
    building.findings.refuse(
        building.places.of_item(from, "aliases", i),
        "the alias is " + quote_input(from.aliases(i)) +
            "; expected a name of at most 189 letters, digits, '-', '.' or '_'");
  }
  return sorted_names(from.aliases());
}

std::vector<services::JoinedNetwork> build_joined_networks(const scenario::ServiceOrJob& from,
                                                           const Building& building) {
  // The limit on the `shared_with` items in all networks of a service. For each instance, each item
  // adds one entry to every router.
  constexpr std::size_t kSharingsMax = 100;
  std::vector<services::JoinedNetwork> networks;
  std::size_t sharings = 0;
  for (const scenario::JoinedNetwork& one : from.networks()) {
    if (!services::is_network_name(one.name())) {
      building.refuse(one, "name",
                      "the network is " + quote_input(one.name()) +
                          "; expected a name of at most 189 letters, digits, '-', '.' or '_'");
    } else if (std::ranges::count(networks, one.name(), &services::JoinedNetwork::name) > 0) {
      building.refuse(one, "name",
                      "the network " + one.name() + " is listed twice; expected each network once");
    }
    networks.push_back({.name = one.name(),
                        .internal = one.internal(),
                        .external = one.external(),
                        .aliases = build_aliases(one, building),
                        .shared_with = sorted_names(one.shared_with())});
    sharings += networks.back().shared_with.size();
  }
  if (sharings > kSharingsMax) {
    building.refuse(from, "networks",
                    "shared_with has " + std::to_string(sharings) +
                        " items across all networks; expected at most 100");
  }
  std::ranges::sort(networks, {}, &services::JoinedNetwork::name);
  return networks;
}

}  // namespace

void build_service_network(const scenario::ServiceOrJob& from, bool is_private,
                           const Building& building, services::ServiceSpec& spec) {
  spec.task.private_network = is_private && from.network() != "host";
  if (!spec.task.private_network) {
    for (const std::string key : {"publish", "aliases", "allow", "calls", "networks"}) {
      if (!building.places.given(from, key)) continue;
      building.refuse(from, key,
                      key + " applies only to the private network; expected " +
                          (is_private ? "a service without network: host"
                                      : "private_network: true in the file"));
    }
    return;
  }
  if (!from.network().empty()) {
    building.refuse(from, "network",
                    "network is " + quote_input(from.network()) +
                        " in a file with private_network; expected host, or no 'network' key");
  }
  spec.terms.aliases = build_aliases(from, building);
  spec.terms.allowed_namespaces = sorted_names(from.allow());
  spec.terms.calls = sorted_names(from.calls());
  spec.terms.networks = build_joined_networks(from, building);
  spec.terms.published = build_published(from, building);
  build_private_ports(from, building, spec);
}

}  // namespace meseta
