// These functions set up name resolution for a container in CNI networks: its hostname, and the
// files `hostname`, `hosts` and `resolv.conf` in /etc.
//
// The files are stored in the network's folder. Their mounts are planned before the container's
// addresses are known, and the files are written after ADD.
#pragma once

#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_result.hpp"

namespace meseta {

// Plans the hostname and the mounts of the three files. The container's file system and network
// folder must already be planned. Fails if the hostname is invalid.
[[nodiscard]] Result<void> plan_name_files(const ContainerConfig& container, ContainerPlan& plan);

// Writes the three files from the `results` of ADD. If no result has a name server,
// `default_resolver` is used as resolv.conf. If that is also empty, the container gets the host's
// name servers.
[[nodiscard]] Result<void> write_name_files(const ContainerPlan& plan,
                                            const std::vector<CniResult>& results,
                                            const std::string& default_resolver = {});

}  // namespace meseta
