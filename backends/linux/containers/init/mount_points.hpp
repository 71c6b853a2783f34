// These functions open mount points, and create them and their parent folders if they are missing.
// They return an O_PATH descriptor, or -1 with errno set.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// Opens or creates the file or folder `path` below `folder`, without following symbolic links.
[[nodiscard]] int make_beneath(int folder, const std::string& path, bool is_folder, mode_t mode);

// Opens or creates the folder `path`. It follows symbolic links, except the magic links in
// /proc/PID. This process could use those links regardless of its FileUser, and they can lead out
// of a container or into another container.
[[nodiscard]] int make_folders(const std::string& path);

// OwnRoot creates mount points in the root of a container with an image. It resolves symbolic links
// as the container's programs would, even if a link's target does not exist yet.
class OwnRoot {
 public:
  OwnRoot(int folder, const Ids& owner);

  // Declares that the file system `tree` belongs only to the container, like its root. Any other
  // file system is treated as a volume, which is searched and changed with the permissions of
  // `owner`.
  void add_own(int tree);
  [[nodiscard]] int make(std::string path, bool is_folder) const;

 private:
  [[nodiscard]] int make_component(int folder, const std::string& name, bool is_folder) const;

  int folder_;
  uid_t uid_;
  gid_t gid_;
  std::vector<dev_t> own_;
};

}  // namespace meseta::init
