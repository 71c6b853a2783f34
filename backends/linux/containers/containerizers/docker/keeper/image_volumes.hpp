// ImageVolumes makes sure that a service's files are stored in its mount, even if its image
// declares a volume at a path inside that mount.
//
// The Docker engine covers such a path with an anonymous volume, which is deleted with the
// container. The engine does not do so if the request mounts something at exactly that path. So
// ImageVolumes adds a mount of the matching subfolder to the request.
//
// Another container can replace that subfolder by a symbolic link at any time. So this process
// opens the subfolder without following links, and gives the engine a path below /proc/PID/fd to
// mount. The subpath of a data folder is mounted in the same way, and replaces a placeholder tmpfs
// in the request.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/covered_folders.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

class ImageVolumes {
 public:
  // Finds and opens the folders that the Docker engine has covered with anonymous volumes in a
  // container that is created but not started. `state` is the result of `docker inspect` for the
  // container. `targets` are the container paths of the mounts whose files must outlive the
  // container.
  [[nodiscard]] Result<void> find(const std::string& state, const std::string& request,
                                  const std::vector<std::string>& targets,
                                  const ContainerPlan& plan, DockerEngine& engine);
  [[nodiscard]] bool empty() const { return folders_.empty(); }
  // Copies the image's files into the folders that are still empty, and returns `request` with an
  // added mount for each folder. The container must not exist during this call. This object must
  // live until the new container has started.
  [[nodiscard]] Result<std::string> add_to(const std::string& request, const ContainerPlan& plan,
                                           DockerEngine& engine);
  // Returns an error if the running container process `pid` sees a different folder at one of the
  // paths. This can happen because an engine may ignore the options of a volume.
  [[nodiscard]] Result<void> check(int pid) const;

 private:
  struct Folder : CoveredFolder {
    // The open source folder of the mount that contains this folder.
    Descriptor mount = Descriptor();
    Descriptor own = Descriptor();
    // True if `inner` is the subpath of a data folder, and not the path of a volume that the image
    // declares.
    bool is_subpath = false;

    [[nodiscard]] std::unexpected<Refusal> refusal(const std::string& why) const;
    [[nodiscard]] Result<void> fill(const std::string& request, const ContainerPlan& plan,
                                    const std::string& draft, DockerEngine& engine);
  };

  [[nodiscard]] Result<void> open_subpaths(const ContainerPlan& plan);

  std::vector<Folder> folders_;
  // An open folder that contains a symbolic link to the descriptor of each entry of `folders_`.
  Descriptor links_;
};

}  // namespace meseta::docker
