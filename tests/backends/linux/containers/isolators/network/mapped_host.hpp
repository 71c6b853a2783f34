// MappedHost is a private host whose containers have a mapped network, but no processes.
#pragma once

#include <map>
#include <set>
#include <string>

#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/containerizers/container_network.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/port_switch.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/shared_address.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "bench/private_network.hpp"

namespace meseta::port_mapping {

using bench::must;

struct MappedHost {
  // Both cross the border of a bucket.
  static constexpr Range kTaskPorts{2'030, 2'069};
  static constexpr Range kEphemeral{32'700, 33'800};

  MappedHost() { restart(512); }
  ~MappedHost() { disconnect_orphans(work); }
  MappedHost(const MappedHost&) = delete;
  MappedHost& operator=(const MappedHost&) = delete;

  // A new agent process, which knows only what the kernel knows.
  void restart(std::uint32_t block_size, std::int64_t rate = 0) {
    const PortMappingOptions options{"", {kTaskPorts}, {kEphemeral}, block_size, {rate}, {rate}};
    agent = must(Isolation::make("network/port_mapping", {.port_mapping = options}));
  }
  [[nodiscard]] ContainerPlan plan(const Ranges& ports) const {
    return must(agent->prepare({.id = new_secret(), .ports = ports.list()}));
  }
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan) const {
    return agent->connect(plan, work + "/task");
  }
  [[nodiscard]] Result<void> update(ContainerPlan plan, const Ranges& ports) const {
    plan_network_resources({.ports = ports.list()}, plan.network);
    return agent->reconnect(plan);
  }

  [[nodiscard]] static NetworkNamespace inside(const ContainerPlan& plan) {
    return must(NetworkNamespace::open(NetworkFolder(plan.network.folder).namespace_path()));
  }
  [[nodiscard]] netlink::Link veth(const ContainerPlan& plan) {
    return must(get_link(socket, veth_name(NetworkFolder(plan.network.folder).container())));
  }
  // All links with their filters.
  [[nodiscard]] std::map<std::string, std::set<netlink::Filter>> state() {
    std::map<std::string, std::set<netlink::Filter>> all;
    for (const netlink::Link& link : must(links(socket))) {
      const auto its = must(filters(socket, link));
      all[link.name] = {its.begin(), its.end()};
    }
    return all;
  }

  const bench::PrivateNetwork network;
  const std::string work = "/" + new_secret();  // It does not exist.
  netlink::Socket socket = must(netlink::Socket::open());
  const netlink::Link wire = must(get_link(socket, bench::PrivateNetwork::kLink));
  std::shared_ptr<const Isolation> agent;
};

}  // namespace meseta::port_mapping
