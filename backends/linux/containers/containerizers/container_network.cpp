#include "backends/linux/containers/containerizers/container_network.hpp"

#include <unistd.h>

#include <fstream>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/common/network_members.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_config.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_networks.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/port_mapping.hpp"
#include "backends/linux/containers/private_network/membership.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

// This file in a network's folder holds the error of a failed removal.
constexpr const char* kStuckFile = "/stuck";

Result<void> remove_network(const ContainerPlan& plan) {
  const NetworkFolder folder(plan.network.folder);
  // Leave the CNI networks even if the folder is gone, because their address allocations can
  // outlive the folder.
  TRY(CniNetworks(plan).remove());
  if (!folder.exists()) return {};
  TRY(private_network::Membership::disconnect(folder.path()));
  TRY(port_mapping::PortMapping::disconnect(folder));
  folder.remove();
  return {};
}

}  // namespace

Result<void> disconnect_network(const ContainerPlan& plan) {
  if (plan.network.folder.empty()) return {};
  return disconnect_network(plan, NetworkMembers(plan.network.folder));
}

Result<void> disconnect_network(const ContainerPlan& plan, const NetworkMembers& members) {
  if (!members.remove(plan.network.member)) return {};
  Result<void> removed = remove_network(plan);
  if (!removed) {
    std::ofstream(plan.network.folder + kStuckFile) << removed.error().message << '\n';
  }
  return removed;
}

std::vector<api::NetworkStatus> joined_networks(const ContainerPlan& plan) {
  if (plan.network.private_address.empty()) return CniNetworks(plan).status();
  return {{R"({"name": "private"})", {plan.network.private_address}}};
}

std::string docker_ip6(const std::string& folder, const std::string& ip) {
  if (ip.empty()) return {};
  const auto inspection =
      parse_json(read_file(folder + init_protocol::kDockerFile + keeper_protocol::kInspectionFile)
                     .value_or(""));
  if (!inspection || inspection->items.empty()) return {};
  const JsonValue* const settings = inspection->items.front().find("NetworkSettings");
  const JsonValue* const networks = settings == nullptr ? nullptr : settings->find("Networks");
  if (networks == nullptr) return {};
  for (const JsonValue& network : networks->items) {
    if (string_field(network, "IPAddress") == ip) return string_field(network, "GlobalIPv6Address");
  }
  return {};
}

std::vector<std::string> stuck_networks(const std::string& work) {
  std::vector<std::string> folders;
  for (const NetworkFolder& folder : NetworkFolder::orphans(work)) {
    if (access((folder.path() + kStuckFile).c_str(), F_OK) == 0) folders.push_back(folder.path());
  }
  return folders;
}

void disconnect_orphans(const std::string& work) {
  for (const NetworkFolder& folder : NetworkFolder::orphans(work)) {
    static_cast<void>(disconnect_network({.network = {.folder = folder.path()}}));
  }
}

}  // namespace meseta
