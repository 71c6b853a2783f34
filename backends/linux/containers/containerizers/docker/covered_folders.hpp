// A covered folder is a subfolder of a container's mount at whose path the Docker image declares a
// volume.
//
// The Docker engine mounts an anonymous volume over such a folder. What the container writes there
// then goes into that volume instead of the mount, and is deleted with the container.
//
// This file is also a part of meseta-docker.
#pragma once

#include <string>
#include <vector>

#include "engine/resources/json_value.hpp"

namespace meseta::docker {

struct CoveredFolder {
  std::string target;        // The path of the covered folder in the container.
  std::string inner;         // The path of the covered folder relative to the mount.
  std::string volume;        // The name of the anonymous volume.
  std::string volume_path;   // The folder of the anonymous volume on the host.
  std::string mount_target;  // The path of the mount in the container.
  std::string mount_source;  // The path of the mount on the host.
  // True for a bind mount, and false if the mount is a named volume or a tmpfs.
  bool is_bind = false;
  bool read_only = false;

  [[nodiscard]] std::string host_path() const;
};

// Returns `path` as a normalized absolute path with a trailing slash.
[[nodiscard]] std::string as_folder(const std::string& path);

// Returns the covered folders of a container. `inspection` is the result of `docker inspect` for
// the container, and `request` is the request that created it. A folder comes before its
// subfolders.
[[nodiscard]] std::vector<CoveredFolder> covered_folders(const JsonValue& inspection,
                                                         const std::string& request);
// Returns the covered folders in which an instance of a service may have written data, which are
// the folders in writable bind mounts. Returns an empty list if the container is not an instance of
// a service.
[[nodiscard]] std::vector<CoveredFolder> covered_data(const JsonValue& inspection,
                                                      const std::string& request);

}  // namespace meseta::docker
