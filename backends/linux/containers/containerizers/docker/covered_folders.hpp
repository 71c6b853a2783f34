// A covered folder is a folder of a mount at whose path the image declares a volume.
//
// The engine puts an anonymous volume there. The container's files are then in that volume and not
// in the mount, and they end with the container.
//
// This file is also a part of meseta-docker.
#pragma once

#include <string>
#include <vector>

#include "engine/resources/json_value.hpp"

namespace meseta::docker {

struct CoveredFolder {
  std::string target;        // The path of the folder in the container.
  std::string inner;         // The path of the folder in the mount.
  std::string volume;        // The name of the anonymous volume.
  std::string volume_path;   // The folder of the anonymous volume on the host.
  std::string mount_target;  // The path of the mount in the container.
  std::string mount_source;  // The path of the mount on the host.
  bool is_bind = false;      // False if the mount is a named volume or a tmpfs.
  bool read_only = false;

  [[nodiscard]] std::string host_path() const;
};

// Returns the path in its normal form, with a slash at its end.
[[nodiscard]] std::string as_folder(const std::string& path);

// Returns the covered folders of the container that has this inspection and was created with this
// request. A folder comes before the folders below it.
[[nodiscard]] std::vector<CoveredFolder> covered_folders(const JsonValue& inspection,
                                                         const std::string& request);
// Returns only those covered folders in which an instance of a service can have written data.
[[nodiscard]] std::vector<CoveredFolder> covered_data(const JsonValue& inspection,
                                                      const std::string& request);

}  // namespace meseta::docker
