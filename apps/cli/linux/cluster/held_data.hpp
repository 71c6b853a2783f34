// HeldData describes one volume, or one writable host folder of a service, as the master reports
// it. Commands list such data before they delete it or remove it from the cluster. The master
// reports only the services that the caller is allowed to see.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/loss.hpp"
#include "services/status.hpp"

namespace meseta::cli {

struct HeldData {
  // The namespace of the service. It is empty if the service is kept in a state folder instead of a
  // namespace.
  std::string space;
  std::string service;  // The name of the service, or empty if the volume belongs to no service.
  // The status of the volume. For a host folder, only `index` and `hostname` are set.
  services::VolumeStatus volume;
  // True if the service has other volumes, or other copies of this volume.
  bool has_others = false;
  std::string folders = {};  // The names of the volume's folders, such as `rows, ./uploads`.

  [[nodiscard]] bool is_folder() const { return volume.id.empty(); }
  // Returns true if this is the copy of the volume that the instance uses now or would use when it
  // starts, as opposed to an old copy.
  [[nodiscard]] bool is_current() const { return volume.state == "used" || volume.state == "kept"; }
  // Returns a one-line description, such as `shop/db: volume 0 on node-1 (1GB)`.
  [[nodiscard]] std::string line() const;
};

[[nodiscard]] std::vector<HeldData> volumes_of(const std::string& space,
                                               const services::ServiceStatus& service);
// Returns the volumes and host folders of the services in all namespaces. The list is empty if the
// master does not support namespaces.
[[nodiscard]] Result<std::vector<HeldData>> data_of_namespaces(const MasterQuery& master);
// Returns the volumes and host folders on the agent, including the volumes of other frameworks. If
// the agent is unreachable or has not reregistered, the result has only the data of services in
// namespaces.
[[nodiscard]] Result<std::vector<HeldData>> data_on(const MasterQuery& master,
                                                    const KnownAgent& agent);

// Describes the tasks and data that the cluster loses if the agent is permanently removed. If
// `moves_data` is true, the volumes that can be moved are left out, because the command either
// moves them first or fails.
[[nodiscard]] Loss loss_of_agent(const MasterQuery& master, const KnownAgent& agent,
                                 const std::string& action, bool moves_data);
// Returns a sentence that tells the user how to move the volumes of services off a connected agent.
[[nodiscard]] std::string advice_to_move_data(const std::string& hostname);

}  // namespace meseta::cli
