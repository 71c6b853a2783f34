// A Membership is the place of one container, or of one group, in the private network. It is a file
// in the network's folder (common/network_folder.hpp), so any later process can connect the
// container or disconnect it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "engine/base/result.hpp"
#include "services/task_parts.hpp"

namespace meseta::private_network {

struct Membership {
  std::string router;  // The path of its namespace.
  std::string space;
  std::string hostname;
  services::Ip address = 0;
  services::Ip gateway = 0;
  std::uint32_t mtu = 0;

  // None: the network in this folder is of another kind.
  [[nodiscard]] static std::optional<Membership> in(const std::string& folder);
  // Also makes the files for /etc. `resolver` is the default for resolv.conf, and `names` are the
  // lines for the services that the container sees.
  [[nodiscard]] Result<void> store(const ContainerPlan::Network& network,
                                   const std::string& resolver,
                                   const std::vector<std::string>& names) const;
  // Writes the names to the hosts file. Returns false if the container hinders that for now.
  [[nodiscard]] Result<bool> update_names(const std::string& folder,
                                          const std::vector<std::string>& names) const;

  // Rewrites resolv.conf with this new default, unless the container has changed the file.
  static void update_resolver(const std::string& folder, const std::string& resolver);

  // Gives the namespace in the folder its eth0, unless it has that. The default route comes last.
  [[nodiscard]] Result<void> connect(const std::string& folder) const;
  [[nodiscard]] static Result<void> disconnect(const std::string& folder);
};

}  // namespace meseta::private_network
