// CniNetworks are the CNI networks of one container. The first is its eth0, the second its eth1.
//
// They need only the plan, which has the configurations as they were at the launch. So a container
// leaves its networks whatever files and flags the agent has by then, and also after the computer
// has restarted. The network's folder (network_folder.hpp) has:
//
//     cni         a copy of that part of the plan, for a network whose task has no folder any more
//     cni.lock    see cni_plugin.hpp
//     ethN        the result of ADD, until DEL has succeeded
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "api/container_status.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_config.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_result.hpp"

namespace meseta {

// All functions but status() wait for plugins. Without CNI networks they do nothing.
class CniNetworks {
 public:
  explicit CniNetworks(const ContainerPlan& plan);

  // ADD. Refused: remove() undoes what was done so far.
  [[nodiscard]] Result<std::vector<CniResult>> add() const;
  // CHECK, where the configuration allows it.
  [[nodiscard]] Result<void> check() const;
  // DEL, in reverse order. It runs every plugin, also after an error, and can be repeated.
  [[nodiscard]] Result<void> remove() const;

  [[nodiscard]] std::vector<api::NetworkStatus> status() const;

 private:
  [[nodiscard]] Result<CniResult> add(std::size_t index) const;
  [[nodiscard]] Result<void> remove(std::size_t index) const;
  [[nodiscard]] Result<std::string> run(const char* command, std::size_t index,
                                        const CniConfig& config, const CniConfig::Plugin& plugin,
                                        const std::string& result) const;
  [[nodiscard]] std::string result_path(std::size_t index) const;

  NetworkFolder folder_;
  ContainerPlan::Cni plan_;
};

}  // namespace meseta
