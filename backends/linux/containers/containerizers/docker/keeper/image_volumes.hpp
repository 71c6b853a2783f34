// ImageVolumes keep the files of a service in its mount where its image declares a volume below it.
//
// The engine covers such a path with an anonymous volume, which ends with the container. It does
// not if the request mounts something at that very path, so the request gets the mount's own folder
// there.
//
// Another container can replace that folder by a symbolic link at any time. So this process opens
// the folder without following links, and gives the engine a path below /proc/PID/fd to mount.
// The subpath of a data folder is mounted in the same way, in place of a tmpfs in the request.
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
  // Opens the folders that the engine has covered in a container which has not started. `state` is
  // its inspection, and `targets` are the paths of the mounts whose files must last.
  [[nodiscard]] Result<void> find(const std::string& state, const std::string& request,
                                  const std::vector<std::string>& targets,
                                  const ContainerPlan& plan, DockerEngine& engine);
  [[nodiscard]] bool empty() const { return folders_.empty(); }
  // Gives new folders the image's files, and returns the request with a mount for each folder. The
  // container must not exist. This object must last until the new one has started.
  [[nodiscard]] Result<std::string> add_to(const std::string& request, const ContainerPlan& plan,
                                           DockerEngine& engine);
  // Refuses if the running process has another folder at one of the paths, as an engine may ignore
  // the options of a volume.
  [[nodiscard]] Result<void> check(int pid) const;

 private:
  struct Folder : CoveredFolder {
    Descriptor mount = Descriptor();  // The source of the mount.
    Descriptor own = Descriptor();
    bool is_subpath = false;  // True if no volume of the image is meant, and `inner` is a subpath.

    [[nodiscard]] tl::unexpected<Refusal> refusal(const std::string& why) const;
    [[nodiscard]] Result<void> fill(const std::string& request, const ContainerPlan& plan,
                                    const std::string& draft, DockerEngine& engine);
  };

  [[nodiscard]] Result<void> open_subpaths(const ContainerPlan& plan);

  std::vector<Folder> folders_;
  Descriptor links_;  // A folder with a link to each descriptor.
};

}  // namespace meseta::docker
