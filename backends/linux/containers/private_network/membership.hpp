// A Membership describes how one container, or one task group, is attached to the private network.
// It is stored as a file in the network's folder (common/network_folder.hpp), so that a restarted
// agent can also connect or disconnect the container.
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
  std::string router;  // The path of the router's network namespace.
  std::string space;
  std::string hostname;
  services::Ip address = 0;
  services::Ip gateway = 0;
  std::uint32_t mtu = 0;

  // Reads the Membership from a network's `folder`. Returns nothing if that network is not part of
  // the private network.
  [[nodiscard]] static std::optional<Membership> read(const std::string& folder);
  // Stores this Membership in the network's folder, and writes the container's files for /etc
  // there. `resolver` is the default text of resolv.conf, and `names` are the lines of /etc/hosts
  // for the services that the container can see.
  [[nodiscard]] Result<void> store(const ContainerPlan::Network& network,
                                   const std::string& resolver,
                                   const std::vector<std::string>& names) const;
  // Writes the lines `names` to the container's hosts file. Returns false if the container is
  // blocking the update at the moment.
  [[nodiscard]] Result<bool> update_names(const std::string& folder,
                                          const std::vector<std::string>& names) const;

  // Rewrites the container's resolv.conf with `resolver` as the new default text, unless the
  // container has changed the file.
  static void update_resolver(const std::string& folder, const std::string& resolver);

  // Connects the network namespace in `folder` to the router through a new eth0, unless it is
  // already connected. The default route is added last, and so marks a complete connection.
  [[nodiscard]] Result<void> connect(const std::string& folder) const;
  [[nodiscard]] static Result<void> disconnect(const std::string& folder);
};

}  // namespace meseta::private_network
