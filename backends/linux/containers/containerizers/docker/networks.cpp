#include "backends/linux/containers/containerizers/docker/networks.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/parameter_values.hpp"
#include "backends/linux/containers/isolators/network/private_network.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

namespace {

// The maximum number of ports that parameters may name. The Docker engine lists each port three
// times in a container's state, and that JSON must stay small enough to parse.
constexpr std::int64_t kPortsMax = 4'096;

bool names_network(const std::string& parameter) {
  return parameter == "net" || parameter == "network";
}

bool is_endpoint_parameter(const std::string& parameter) {
  return parameter == "net-alias" || parameter == "network-alias" || parameter == "ip" ||
         parameter == "ip6" || parameter == "link-local-ip";
}

bool is_ip(int family, const std::string& text) {
  in6_addr address{};
  return inet_pton(family, text.c_str(), &address) == 1;
}

// NetworkEndpoint holds a container's settings for one Docker network, such as its addresses and
// aliases.
struct NetworkEndpoint {
  std::string network;
  JsonObject settings;
  JsonObject addresses;

  [[nodiscard]] bool has_own_network() const {
    return network != "host" && network != "none" && !network.starts_with("container:");
  }
  [[nodiscard]] bool is_user_defined() const {
    return has_own_network() && network != "bridge" && network != "default";
  }
  [[nodiscard]] std::string text() const {
    JsonObject all = settings;
    all.set_unless_empty("IPAMConfig", addresses);
    return all.text();
  }

  Result<void> set(const std::string& key, const std::string& value, DockerBody& body) {
    const bool alias = key == "alias" || key == "net-alias" || key == "network-alias";
    if (!has_own_network() || (!is_user_defined() && (alias || key == "ip" || key == "ip6"))) {
      return refuse("expected a network of type USER, not " + network);
    }
    if (alias) {
      settings.add_text("Aliases", value);
    } else if (key == "ip" || key == "ip6") {
      if (!is_ip(key == "ip" ? AF_INET : AF_INET6, value)) return refuse("expected an address");
      addresses.set_text(key == "ip" ? "IPv4Address" : "IPv6Address", value);
    } else if (key == "link-local-ip") {
      addresses.add_text("LinkLocalIPs", value);
    } else if (key == "driver-opt") {
      const auto [option, text] = cut_at(value, '=');
      settings.put("DriverOpts", option, json_quoted(text));
    } else if (key == "mac-address") {
      settings.set_text("MacAddress", value);
      body.require_version(44, "network");
    } else if (key == "gw-priority") {
      const auto priority = read_number(value);
      TRY(priority);
      settings.set_number("GwPriority", *priority);
      body.require_version(48, "network");
    } else {
      return refuse("unknown option '" + key + "'");
    }
    return {};
  }
};

// Adds the network that a `network` parameter names to `all`. `value` has a form such as `blue` or
// `name=blue,alias=db`.
Result<void> add_endpoint(const std::string& value, std::vector<NetworkEndpoint>& all,
                          DockerBody& body) {
  const auto fields = read_fields(value.find('=') == std::string::npos ? "name=" + value : value);
  TRY(fields);
  NetworkEndpoint endpoint;
  for (const auto& [key, text] : *fields) {
    if (key == "name") endpoint.network = text;
  }
  if (endpoint.network.empty()) return refuse("expected the name of a network");
  for (const auto& [key, text] : *fields) {
    if (key != "name") TRY(endpoint.set(key, text, body));
  }
  const bool fits = std::all_of(all.begin(), all.end(), [&](const NetworkEndpoint& other) {
    return other.has_own_network() && endpoint.has_own_network() &&
           other.network != endpoint.network;
  });
  if (fits) all.push_back(std::move(endpoint));
  return {};
}

struct PortSpan {
  std::int64_t first = 0;
  std::int64_t last = 0;
};

// Parses a port such as `80`, or a range such as `80-89`.
Result<PortSpan> read_ports(const std::string& text) {
  const auto parts = split_at(text, '-');
  const auto first = read_number(parts.front());
  const auto last = read_number(parts.back());
  if (parts.size() > 2 || !first || !last || *first < 1 || *last < *first || *last > 65'535) {
    return refuse("'" + text + "': expected a port, or a range such as 8000-8009");
  }
  return PortSpan{*first, *last};
}

class ContainerPorts {
 public:
  ContainerPorts(const ContainerConfig& container, const NetworkEndpoint& endpoint)
      : owned_(container.ports), endpoint_(endpoint) {}

  // Publishes the container port `inside` at the host ports `host`. If `host` is nullopt, the
  // Docker engine chooses a port.
  Result<void> bind(const std::string& inside, std::optional<PortSpan> host,
                    const std::string& address = "") {
    if (!endpoint_.has_own_network()) {
      return refuse(
          "expected a network in which the container has its own address, such as BRIDGE, not " +
          endpoint_.network);
    }
    std::string ports;
    if (host) {
      for (std::int64_t port = host->first; port <= host->last; ++port) {
        if (owned_.contains(static_cast<std::uint32_t>(port))) continue;
        return refuse("the task does not own port " + std::to_string(port));
      }
      ports = std::to_string(host->first);
      if (host->last > host->first) ports += "-" + std::to_string(host->last);
    }
    JsonObject binding;
    binding.set_text("HostPort", ports);
    if (!address.empty()) binding.set_text("HostIp", address);
    bindings_[inside].insert(binding.text());
    return {};
  }

  // Exposes the ports in `text`, such as `80-89/udp`. Returns the name of each port in the Docker
  // engine's format, such as `80/udp`.
  Result<std::vector<std::string>> expose(const std::string& text) {
    const auto [numbers, protocol] = cut_at(in_lower_case(text), '/');
    if (!protocol.empty() && protocol != "tcp" && protocol != "udp" && protocol != "sctp") {
      return refuse("'" + protocol + "': expected tcp, udp or sctp");
    }
    const auto span = read_ports(numbers);
    TRY(span);
    count_ += span->last - span->first + 1;
    if (count_ > kPortsMax) {
      return refuse("expected at most " + std::to_string(kPortsMax) + " ports in total");
    }
    std::vector<std::string> names;
    for (std::int64_t port = span->first; port <= span->last; ++port) {
      names.push_back(std::to_string(port) + "/" + (protocol.empty() ? "tcp" : protocol));
      bindings_.try_emplace(names.back());
    }
    return names;
  }

  // Applies a `publish` parameter, which has the form `[[ADDRESS:]HOST:]INSIDE` or
  // `published=HOST,target=PORT,protocol=udp`.
  Result<void> publish(std::string text) {
    if (text.find('=') != std::string::npos) TRY(to_short_syntax(text));
    const auto inside = expose(take_last(text));
    TRY(inside);
    const std::string outside = take_last(text);
    if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
    if (!text.empty() && !is_ip(AF_INET, text) && !is_ip(AF_INET6, text)) {
      return refuse("'" + text + "': expected an address");
    }
    if (outside.empty() || outside == "0") {
      for (const std::string& port : *inside) TRY(bind(port, std::nullopt, text));
      return {};
    }
    auto host = read_ports(outside);
    TRY(host);
    if (inside->size() == 1) return bind(inside->front(), *host, text);
    if (host->last - host->first + 1 != std::ssize(*inside)) {
      return refuse("expected two ranges of the same length");
    }
    for (const std::string& port : *inside) {
      TRY(bind(port, PortSpan{host->first, host->first}, text));
      ++host->first;
    }
    return {};
  }

  void write(DockerBody& body) const {
    for (const auto& [inside, ports] : bindings_) {
      body.top.put("ExposedPorts", inside, "{}");
      if (!ports.empty()) body.host.put("PortBindings", inside, json_array(ports));
    }
  }

 private:
  static std::string take_last(std::string& text) {
    const std::size_t colon = text.rfind(':');
    std::string last = text.substr(colon + 1);
    text.resize(colon == std::string::npos ? 0 : colon);
    return last;
  }

  static Result<void> to_short_syntax(std::string& text) {
    const auto fields = read_fields(text);
    TRY(fields);
    std::map<std::string, std::string> named(fields->begin(), fields->end());
    text = named["published"] + ":";
    text += named["target"] + "/";
    text += named["protocol"];
    if (named.size() > 3) return refuse("expected only published, target and protocol");
    return {};
  }

  Ranges owned_;
  const NetworkEndpoint& endpoint_;
  // The host bindings of each container port, as JSON.
  std::map<std::string, std::set<std::string>> bindings_;
  std::int64_t count_ = 0;  // The number of ports that the parameters have named so far.
};

Result<void> set_ports(const ContainerConfig& container, const NetworkEndpoint& endpoint,
                       DockerBody& body) {
  ContainerPorts ports(container, endpoint);
  for (const api::Container::Docker::Port& port : container.spec.docker.ports) {
    const auto bound = ports.bind(std::to_string(port.container) + "/" + port.protocol,
                                  PortSpan{port.host, port.host});
    if (!bound) return refuse("port_mappings: " + bound.error().message);
  }
  for (const auto& [name, value] : container.spec.docker.parameters) {
    if (name == "publish") TRY(prefix_error(name, ports.publish(value)));
    if (name != "expose") continue;
    const auto exposed = ports.expose(value);
    if (!exposed) return prefix_error(name, refuse(exposed.error().message));
  }
  ports.write(body);
  return {};
}

// Prepares a Docker container for the private network, which the agent connects instead of Docker.
// The agent's `hosts` and `resolv.conf` are mounted, unless the task has its own volume at that
// path.
Result<void> set_private_network(const ContainerConfig& container, DockerBody& body) {
  if (container.spec.docker.network != "none" ||
      std::ranges::any_of(container.spec.docker.parameters,
                          [](const auto& one) { return names_network(one.first); })) {
    return refuse("network: expected NONE for a container in the private network");
  }
  const bool is_read_only = std::ranges::any_of(
      container.spec.docker.parameters, [](const auto& one) { return one.first == "read-only"; });
  for (const std::string name : {"hosts", "resolv.conf"}) {
    const auto covers = [&](const auto& volume) { return volume.target == "/etc/" + name; };
    if (std::ranges::any_of(container.spec.volumes, covers)) continue;
    body.host.add_text("Binds", NetworkFolder::of(container.id).path() + "/" + name + ":/etc/" +
                                    name + (name == "hosts" && !is_read_only ? ":rw" : ":ro"));
  }
  for (const auto& [path, value] : kPrivateNetworkSettings) {
    std::string name = std::string("net/") + path;
    std::ranges::replace(name, '/', '.');
    body.host.put("Sysctls", name, json_quoted(value));
  }
  body.add_order(keeper_protocol::kAwaitsNetwork, "true");
  return {};
}

// Applies the agent's default DNS settings. As in Mesos, a task that has any DNS parameter gets
// none of the defaults.
void set_default_dns(const ContainerConfig& container, const NetworkEndpoint& endpoint,
                     const DefaultDns& dns, DockerBody& body) {
  const auto is_about_dns = [](const auto& parameter) {
    return parameter.first.starts_with("dns");
  };
  if (std::ranges::any_of(container.spec.docker.parameters, is_about_dns)) return;
  const DefaultDns::Settings* settings = nullptr;
  if (endpoint.network == "bridge") settings = dns.find(DefaultDns::Mode::DockerBridge, "");
  if (endpoint.is_user_defined())
    settings = dns.find(DefaultDns::Mode::DockerUser, endpoint.network);
  if (settings == nullptr) return;
  for (const std::string& server : settings->nameservers) body.host.add_text("Dns", server);
  for (const std::string& domain : settings->search) body.host.add_text("DnsSearch", domain);
  for (const std::string& option : settings->options) body.host.add_text("DnsOptions", option);
}

}  // namespace

bool is_network_parameter(const std::string& parameter) {
  return names_network(parameter) || is_endpoint_parameter(parameter) || parameter == "publish" ||
         parameter == "expose";
}

Result<void> set_networks(const ContainerConfig& container, const DefaultDns& dns,
                          DockerBody& body) {
  const api::Container& wants = container.spec;
  if (!wants.private_address.empty()) TRY(set_private_network(container, body));
  std::vector<NetworkEndpoint> all;
  for (const auto& [name, value] : wants.docker.parameters) {
    if (names_network(name)) TRY(prefix_error(name, add_endpoint(value, all, body)));
  }
  if (all.empty()) all.push_back({.network = wants.docker.network});
  NetworkEndpoint& first = all.front();
  if (first.network.empty()) return refuse("network USER: expected one NetworkInfo with a name");
  if (first.network == "host" && !wants.hostname.empty()) {
    return refuse("hostname: a container in the host's network cannot have its own hostname");
  }
  body.host.set_text("NetworkMode", first.network);
  set_default_dns(container, first, dns, body);
  if (!wants.hostname.empty()) body.top.set_text("Hostname", wants.hostname);
  for (const auto& [name, value] : wants.docker.parameters) {
    if (is_endpoint_parameter(name)) TRY(prefix_error(name, first.set(name, value, body)));
    if (name == "link" && first.is_user_defined()) first.settings.add_text("Links", value);
  }
  if (const std::string text = first.text(); text != "{}") {
    body.top.put("NetworkingConfig", "EndpointsConfig", json_object({{first.network, text}}));
  }
  for (std::size_t i = 1; i < all.size(); ++i) {
    body.add_order(keeper_protocol::kNetwork,
                   percent_encoded(all[i].network) + " " + all[i].text());
  }
  return set_ports(container, first, body);
}

}  // namespace meseta::docker
