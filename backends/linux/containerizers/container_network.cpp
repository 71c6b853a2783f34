#include "backends/linux/containerizers/container_network.hpp"

#include "backends/linux/container/network_folder.hpp"
#include "backends/linux/isolators/network/cni/cni_networks.hpp"
#include "backends/linux/isolators/network/port_mapping/port_mapping.hpp"

namespace meseta {

Result<void> disconnect_network(const ContainerPlan& plan) {
  const NetworkFolder folder(plan.network.folder);
  TRY(CniNetworks(plan).remove());  // Its addresses can outlast the folder.
  if (!folder.exists()) return {};
  TRY(port_mapping::PortMapping::disconnect(folder));
  folder.remove();
  return {};
}

void disconnect_orphans(const std::string& work) {
  for (const NetworkFolder& folder : NetworkFolder::orphans(work)) {
    static_cast<void>(disconnect_network({.network = {.folder = folder.path()}}));
  }
}

}  // namespace meseta
