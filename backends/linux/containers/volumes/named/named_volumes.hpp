// NamedVolumes holds the volumes of the type DOCKER_VOLUME that one container requests.
//
//     WORK/named_volumes/local/NAME/roles    the roles that may use the volume, one per line
//                                  /...      see init/named_volumes.hpp
//                       /on_disks/NAME       marks a volume that needs its own mounted disk
//                       /mounts/ID           see mount_record.hpp
//
// Nothing is created, and no plugin is called, until a containerizer has accepted the container.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/named_volume_options.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct NamedVolumes {
  struct PluginVolume {
    api::Container::Volume volume;
    // A placeholder for the mount's source in the plan, until the plugin has returned the real
    // folder.
    std::string source;
  };
  std::vector<std::string> local;  // The names of the volumes that use the driver `local`.
  std::vector<PluginVolume> plugins;

  // Checks the named volumes of `container`, and replaces them in `container` with paths on the
  // host. The volumes of a Docker container are not replaced, because the Docker engine provides
  // them.
  [[nodiscard]] static Result<NamedVolumes> extract_from(ContainerConfig& container,
                                                         const NamedVolumeOptions& options);
  // Creates the folders of the local volumes and adds them to `plan`. Fails, among other reasons,
  // if a volume belongs only to other roles. An empty `role` means `*`.
  [[nodiscard]] Result<void> make_local(const ContainerConfig& container, const std::string& role,
                                        ContainerPlan& plan) const;
  // Replaces the placeholders in `plan` with `folders`, which holds the mount point for each
  // element of `plugins`.
  void plan_mounted(const std::vector<std::string>& folders, const NamedVolumeOptions& options,
                    ContainerPlan& plan) const;
};

// Returns the path of the folder `named_volumes` in the agent's work folder `work`.
[[nodiscard]] std::string named_volumes_in(const std::string& work);
// Creates the folder `path` below the folder `named_volumes`, which no other user can access.
[[nodiscard]] Result<void> make_in_named_volumes(const std::string& work, const std::string& path);

}  // namespace meseta
