// NamedVolumes are the volumes of the type DOCKER_VOLUME that one container asks for.
//
//     WORK/named_volumes/local/NAME/roles    the roles that can use it, one a line
//                                  /...      see init/named_volumes.hpp
//                       /on_disks/NAME       it was on another file system, which it needs
//                       /mounts/ID           see mount_record.hpp
//
// Nothing is made, and no plugin is called, before a containerizer has accepted the container.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/named_volume_options.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct NamedVolumes {
  struct OfPlugin {
    api::Container::Volume volume;
    std::string source;  // Stands in the plan until the plugin has named a folder.
  };
  std::vector<std::string> local;  // Names.
  std::vector<OfPlugin> plugins;

  // Checks them, and replaces them by paths of the host, unless the Docker engine provides them.
  [[nodiscard]] static Result<NamedVolumes> take_from(ContainerConfig& container,
                                                      const NamedVolumeOptions& options);
  // Refused: also if one belongs to other roles. An empty `role` is `*`.
  [[nodiscard]] Result<void> make_local(const ContainerConfig& container, const std::string& role,
                                        ContainerPlan& plan) const;
  // `folders`: where each of `plugins` is mounted.
  void plan_mounted(const std::vector<std::string>& folders, const NamedVolumeOptions& options,
                    ContainerPlan& plan) const;
};

// The path of `named_volumes` in the folder `work` of an agent.
[[nodiscard]] std::string named_volumes_in(const std::string& work);
// Makes `path` in there. No other user can reach it.
[[nodiscard]] Result<void> make_in_named_volumes(const std::string& work, const std::string& path);

}  // namespace meseta
