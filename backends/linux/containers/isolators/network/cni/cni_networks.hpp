// CniNetworks manages the CNI networks of one container. The first network is the container's eth0,
// the second is eth1, and so on.
//
// The class needs only the container's plan, which has the configurations as they were at the
// launch. A container can therefore be disconnected even after the agent's files or flags have
// changed, or the machine has restarted. The network's folder (network_folder.hpp) contains:
//
//     cni         a copy of the plan's CNI part, for when the task's folder has been removed
//     cni.lock    the lock that running plugins hold (see cni_plugin.hpp)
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

// All functions except status() run plugins and block until they have exited. For a container
// without CNI networks, the functions do nothing.
class CniNetworks {
 public:
  explicit CniNetworks(const ContainerPlan& plan);

  // Runs ADD for each network, and returns the results. After a failure, call remove() to undo the
  // steps that succeeded.
  [[nodiscard]] Result<std::vector<CniResult>> add() const;
  // Runs CHECK for each network whose configuration supports it.
  [[nodiscard]] Result<void> check() const;
  // Runs DEL for each network, in reverse order. It runs every plugin even after an error, and can
  // be called repeatedly.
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
