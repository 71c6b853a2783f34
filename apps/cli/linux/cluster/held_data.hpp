// HeldData are one volume, or one writable host folder of a service, as the master describes them.
// Commands list them before they end them. A caller learns only of services that it may see.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/loss.hpp"
#include "services/status.hpp"

namespace meseta::cli {

struct HeldData {
  std::string space;    // Empty for a service of a state folder.
  std::string service;  // Empty for a volume that belongs to no service.
  // A host folder has only an index and a hostname here.
  services::VolumeStatus volume;
  bool has_others = false;   // True if the service has further volumes or copies.
  std::string folders = {};  // The names of the volume's folders, such as `rows, ./uploads`.

  [[nodiscard]] bool is_folder() const { return volume.id.empty(); }
  // Returns true for the volume on which an instance runs, or would run.
  [[nodiscard]] bool is_current() const { return volume.state == "used" || volume.state == "kept"; }
  // Returns a line such as `shop/db: volume 0 on node-1 (1GB)`.
  [[nodiscard]] std::string line() const;
};

[[nodiscard]] std::vector<HeldData> volumes_of(const std::string& space,
                                               const services::ServiceStatus& service);
// Returns the data of all namespaces. A master that has no namespaces gives an empty list.
[[nodiscard]] Result<std::vector<HeldData>> data_of_namespaces(const MasterQuery& master);
// Returns the data on the agent, including the volumes of other frameworks. If the agent is away,
// the master knows only those of namespaces.
[[nodiscard]] Result<std::vector<HeldData>> data_on(const MasterQuery& master,
                                                    const KnownAgent& agent);

// Returns the loss if the agent is removed for good. With `moves_data`, the command moves the
// current volumes of services first, or else fails.
[[nodiscard]] Loss loss_of_agent(const MasterQuery& master, const KnownAgent& agent,
                                 const std::string& action, bool moves_data);
// Returns a sentence that says how to move the data away from an agent that is connected.
[[nodiscard]] std::string advice_to_move_data(const std::string& hostname);

}  // namespace meseta::cli
