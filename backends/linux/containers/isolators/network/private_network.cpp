#include "backends/linux/containers/isolators/network/private_network.hpp"

#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/common/network_members.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_names.hpp"
#include "backends/linux/containers/isolators/uts_namespace.hpp"
#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/containers/private_network/membership.hpp"
#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta {

Result<void> plan_private_network(const ContainerConfig& container, ContainerPlan& plan) {
  if (!plan.network.folder.empty() || services::parse_ip(container.spec.private_address) == 0)
    return refuse(
        "the container must have an address in the private network, and must not join any other "
        "network");
  plan.network.folder = NetworkFolder::of(container.id).path();
  plan.network.private_address = container.spec.private_address;
  plan.network.extra_hosts = container.spec.extra_hosts;
  plan.network.resolver = container.spec.resolver;
  return plan_hostname(container, plan);
}

Result<void> PrivateNetwork::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (container.spec.private_address.empty()) return {};
  TRY(plan_private_network(container, plan));
  if (!container.parent.empty()) plan_shared_network(container, plan.network);
  TRY(plan_name_files(container, plan));
  // Mount the file `hosts` instead of copying it, because a copy would miss the names that are
  // added later.
  for (ContainerPlan::Mount& mount : plan.mounts) {
    if (mount.source != plan.network.folder + "/hosts") continue;
    mount.kind = ContainerPlan::Mount::Kind::Provided;
    mount.read_only = container.spec.image.empty() || container.spec.read_only;
  }
  return {};
}

Result<void> PrivateNetwork::connect(const ContainerPlan& plan) const {
  const ContainerPlan::Network& network = plan.network;
  if (network.private_address.empty()) return {};
  TRY(network_->admit(plan));
  const auto container = NetworkNamespace::open(NetworkFolder(network.folder).namespace_path());
  TRY(container);
  TRY(container->run([] {
    for (const auto& [name, value] : kPrivateNetworkSettings)
      static_cast<void>(set_network_setting(name, value));
    return Result<void>();
  }));
  const auto member = private_network::Membership::read(network.folder);
  return member ? member->connect(network.folder) : refuse(network.folder + ": cannot be read");
}

}  // namespace meseta
