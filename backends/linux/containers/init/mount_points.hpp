// Mount points are folders and files that are made, with the folders above them, if they are
// missing. The functions return a descriptor of O_PATH. -1: see errno.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// `path` below `folder`. Follows no link.
[[nodiscard]] int make_beneath(int folder, const std::string& path, bool is_folder, mode_t mode);

// Follows links, but not those of /proc to the files of a process. This process can use them
// whatever its FileUser is, and they lead out of a container or into another.
[[nodiscard]] int make_folders(const std::string& path);

// The root of a container with an image. Links are followed as its programs would follow them, also
// if their target does not exist yet.
class OwnRoot {
 public:
  OwnRoot(int folder, const Ids& owner);

  // This file system belongs to the container alone, as the root does. Any other is a volume, which
  // is searched and changed with the rights of the owner.
  void add_own(int tree);
  [[nodiscard]] int make(std::string path, bool is_folder) const;

 private:
  [[nodiscard]] int step(int folder, const std::string& name, bool is_folder) const;

  int folder_;
  uid_t uid_;
  gid_t gid_;
  std::vector<dev_t> own_;
};

}  // namespace meseta::init
