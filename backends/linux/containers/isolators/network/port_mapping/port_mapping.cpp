#include "backends/linux/containers/isolators/network/port_mapping/port_mapping.hpp"

#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

#include "backends/linux/containers/common/network_members.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/requirements.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/shared_address.hpp"

namespace meseta::port_mapping {

namespace {

// A file in the network's folder that records the name of the public link. The name is stored as
// the target of a symbolic link, because a link is created atomically.
constexpr const char* kPublicLinkFile = "/public_link";

Result<netlink::Socket> socket_in(const NetworkNamespace& inside) {
  return inside.run([] { return netlink::Socket::open(); });
}

// Returns the container's veth, or nothing if it has none. The veth's name holds only the beginning
// of the container's id, which another container may share, so the full id in the alias is checked
// too.
Result<std::optional<netlink::Link>> find_veth(netlink::Socket& socket,
                                               const NetworkFolder& folder) {
  auto veth = find_link(socket, veth_name(folder.container()));
  if (veth && *veth && (*veth)->up && (*veth)->alias != folder.container()) return std::nullopt;
  return veth;
}

std::string veth_of(const ContainerPlan& plan) {
  return veth_name(NetworkFolder(plan.network.folder).container());
}

// Takes one rate sample for all containers with a single netlink request. If the request fails, the
// next sample covers both intervals.
void sample_rates(Sampler<RateHistory>& sampler) {
  auto socket = netlink::Socket::open();
  if (!socket) return;
  const auto links = netlink::links(*socket);
  if (!links) return;
  const Time now = Sampler<RateHistory>::now();
  std::map<std::string, const netlink::Link*> by_name;
  for (const netlink::Link& link : *links) by_name[link.name] = &link;
  sampler.for_each([&](const std::string& veth, RateHistory& history) {
    if (const auto found = by_name.find(veth); found != by_name.end())
      history.add(now, *found->second);
  });
}

}  // namespace

PortMapping::PortMapping(const PortMappingOptions& options, HostNetwork host, QueueKind queue)
    : options_(options),
      host_(std::move(host)),
      queue_(queue),
      ephemeral_(options.ephemeral_ports, options.ephemeral_ports_per_container) {
  if (options.samples_rates)
    rates_ = std::make_unique<Sampler<RateHistory>>(options.rate_interval, sample_rates);
}

Result<std::unique_ptr<const Isolator>> PortMapping::make(const PortMappingOptions& options) {
  TRY(check_ports(options));
  TRY(check_rate_sampling(options));
  auto socket = netlink::Socket::open();
  TRY(socket);
  auto host = HostNetwork::read(*socket, options.link);
  TRY(host);
  TRY(check_rates(options, host->link));
  const auto queue = check_kernel(options);
  TRY(queue);
  TRY(prepare_host(*socket, *host));
  return std::unique_ptr<const Isolator>(new PortMapping(options, *std::move(host), *queue));
}

Result<void> PortMapping::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (!plan.network.folder.empty()) return {};
  plan.network.folder = NetworkFolder::of(container.id).path();
  plan.network.port_mapping = true;
  plan_network_resources(container, plan.network);
  const bool together = !container.executor_ports.empty() || !container.shared_sandbox.empty();
  if (!together || !container.ports.empty()) return check_managed(Ranges(container.ports));
  plan_shared_network(container, plan.network);
  plan.network.ports = to_string(Ranges(container.executor_ports));
  return check_managed(Ranges(container.executor_ports));
}

// Fails unless all `ports` are among the agent's `ports` resource. Other ports belong to the host,
// or are ephemeral ports of containers.
Result<void> PortMapping::check_managed(const Ranges& ports) const {
  Ranges foreign = ports;
  foreign.subtract(Ranges(options_.ports));
  if (foreign.empty()) return {};
  return refuse("the ports " + to_string(foreign) + " are not among the agent's resources");
}

Result<void> PortMapping::connect(const ContainerPlan& plan) const {
  if (!plan.network.port_mapping) return {};
  const NetworkFolder folder(plan.network.folder);
  std::error_code error;
  std::filesystem::create_symlink(host_.link.name, folder.path() + kPublicLinkFile, error);
  if (error) return refuse("write to " + folder.path() + ": " + error.message());
  auto socket = netlink::Socket::open();
  TRY(socket);
  const auto inside = NetworkNamespace::open(folder.namespace_path());
  TRY(inside);
  TRY(share_address(*socket, host_, *inside, folder.container()));
  auto inner = socket_in(*inside);
  TRY(inner);
  // Query the veth after both of its ends are up. The query makes the kernel notice immediately
  // that the link can send.
  const auto veth = get_link(*socket, veth_name(folder.container()));
  TRY(veth);

  auto ports = PortSwitch::open(*socket, host_.link);
  TRY(ports);
  const auto block = ephemeral_.take(*ports);
  TRY(block);
  const std::string range = std::to_string(block->first) + " " + std::to_string(block->range().end);
  TRY(inside->run([&] { return set_network_setting("ipv4/ip_local_port_range", range); }));
  const PortSwitch::Container container{*veth, &*inner};
  TRY(ports->attach(container, *block));
  return apply(plan.network, *socket, *ports, container);
}

Result<void> PortMapping::reconnect(const ContainerPlan& plan) const {
  if (!plan.network.port_mapping) return {};
  const NetworkFolder folder(plan.network.folder);
  auto socket = netlink::Socket::open();
  TRY(socket);
  auto inner = NetworkNamespace::open(folder.namespace_path()).and_then(socket_in);
  TRY(inner);
  auto ports = PortSwitch::open(*socket, host_.link);
  TRY(ports);
  const auto veth = get_link(*socket, veth_name(folder.container()));
  TRY(veth);
  return apply(plan.network, *socket, *ports, {*veth, &*inner});
}

std::shared_ptr<const void> PortMapping::start_sampling(const ContainerPlan& plan) const {
  if (!rates_ || !plan.network.port_mapping) return nullptr;
  return rates_->add(veth_of(plan), RateHistory(options_.rate_window, options_.rate_interval));
}

void PortMapping::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  if (!rates_ || !plan.network.port_mapping || !usage.network) return;
  if (const auto history = rates_->find(veth_of(plan)))
    usage.network->rates = history->percentiles();
}

Result<void> PortMapping::apply(const ContainerPlan::Network& network, netlink::Socket& socket,
                                PortSwitch& ports, const PortSwitch::Container& container) const {
  const auto wanted = parse_ranges(network.ports);
  TRY(wanted);
  TRY(check_managed(*wanted));
  TRY(ports.set_ports(container, *wanted));
  const std::uint64_t cpus = network.cpus_milli;
  TRY(limit_bandwidth(socket, container.veth, rate_of(options_.ingress, cpus), queue_));
  const auto eth0 = get_link(*container.inside, kInnerLink);
  TRY(eth0);
  return limit_bandwidth(*container.inside, *eth0, rate_of(options_.egress, cpus), queue_);
}

Result<void> PortMapping::disconnect(const NetworkFolder& folder) {
  std::error_code error;
  const std::string name = std::filesystem::read_symlink(folder.path() + kPublicLinkFile, error);
  if (error) return {};
  auto socket = netlink::Socket::open();
  TRY(socket);
  const auto public_link = find_link(*socket, name);
  TRY(public_link);
  const auto veth = find_veth(*socket, folder);
  TRY(veth);
  {
    // If the public link has been removed, only lo has filters left to remove.
    auto ports = PortSwitch::open(*socket, public_link->value_or(loopback()));
    TRY(ports);
    if (!*veth) return ports->remove_dead_filters();
    TRY(ports->detach(**veth));
  }
  // Removing a link is slow, so it is done after the PortSwitch has been released.
  return remove_link(*socket, **veth);
}

}  // namespace meseta::port_mapping
