// The names of a container in CNI networks are its hostname and three files of /etc: `hostname`,
// `hosts` and `resolv.conf`.
//
// The files are in the network's folder. They are planned before the addresses are known, and
// written after ADD.
#pragma once

#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_result.hpp"

namespace meseta {

// The plan must have its file system and its network's folder. Refused: invalid hostname.
[[nodiscard]] Result<void> plan_names(const ContainerConfig& container, ContainerPlan& plan);

// `default_resolver` is the resolv.conf for results without a name server. If it is empty, too, the
// container gets the name servers of the host.
[[nodiscard]] Result<void> write_names(const ContainerPlan& plan,
                                       const std::vector<CniResult>& results,
                                       const std::string& default_resolver = {});

}  // namespace meseta
