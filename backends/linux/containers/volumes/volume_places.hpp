// The places of persistent volumes are all paths at which a container finds them.
//
// One is the volume's container_path. Each volume of the ContainerInfo whose source is at, in or
// above that path gives another. Those of a group's executor have only the second kind.
//
// Nothing is mounted on the host. So no crash leaves a mount, and nothing that fills or removes a
// sandbox can reach a volume.
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Fills `container.places`, and puts those that a containerizer mounts into `container.wants`.
// Refused: a folder is missing, a path is invalid, or this agent cannot provide what is asked for.
[[nodiscard]] Result<void> place_persistent_volumes(ContainerConfig& container);
// Adds the places to a plan that the isolators have completed.
void plan_persistent_volumes(const ContainerConfig& container, ContainerPlan& plan);

// The place at its container_path. `work`: the agent's folder.
[[nodiscard]] Result<PlannedVolume> place_of_volume(const PersistentVolume& volume,
                                                    const std::string& work);
// Refuses a place that cannot come and go while a container with `wants` runs.
[[nodiscard]] Result<void> check_passing_place(const PlannedVolume& place,
                                               const api::Container& wants);
// Lets the user follow a link to the volume. Refused: it is to be read-only.
[[nodiscard]] Result<void> allow_link_to(const PlannedVolume& place, unsigned uid);

}  // namespace meseta
