// These functions compute the places of persistent volumes. A place is a path at which a container
// sees a volume.
//
// One place is the volume's container_path. Each volume in the ContainerInfo whose source is at,
// inside or above that path adds another place. The volumes of a task group's executor have only
// places of this second kind.
//
// Nothing is mounted in the host's mount namespace. A crash therefore leaves no mount behind, and
// code that fills or removes a sandbox cannot reach a volume.
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Fills `container.places`, and adds the places that a containerizer must mount to
// `container.wants`. Fails if a folder is missing, a path is invalid, or this agent cannot provide
// what the container requests.
[[nodiscard]] Result<void> place_persistent_volumes(ContainerConfig& container);
// Adds the container's places to `plan`. Call it after the isolators have completed the plan.
void plan_persistent_volumes(const ContainerConfig& container, ContainerPlan& plan);

// Returns the place of `volume` at its container_path. `work` is the agent's work folder.
[[nodiscard]] Result<PlannedVolume> place_of_volume(const PersistentVolume& volume,
                                                    const std::string& work);
// Fails if `place` cannot be added to and removed from a running container with the settings
// `wants`.
[[nodiscard]] Result<void> check_hot_mountable(const PlannedVolume& place,
                                               const api::Container& wants);
// Lets the user `uid` follow a symbolic link to the volume, for a container that gets a link
// instead of a mount. Fails if the place is read-only, because a link cannot enforce that.
[[nodiscard]] Result<void> allow_link_to(const PlannedVolume& place, unsigned uid);

}  // namespace meseta
