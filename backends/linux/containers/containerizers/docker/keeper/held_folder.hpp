// A HeldFolder is a covered folder whose volume a rescue keeps. See volume_rescue.hpp.
//
// The mount can have files at that path which the instance has never seen, such as the image's
// files. The instance's files replace that folder, unless someone has written to it while the
// instance ran. No file is deleted: the other set of files is kept beside the folder. If that set
// is the instance's, no new instance starts there until a user has chosen between the two.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/containers/containerizers/docker/covered_folders.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Returns when the file was last changed in nanoseconds since 1970, or 0 if it does not exist.
[[nodiscard]] std::int64_t change_time(const std::string& path);

// Returns the name of a copy that lies beside the folder `inner` instead of replacing it, or "".
[[nodiscard]] std::string displaced_copy(const Descriptor& mount, const std::string& inner);

struct HeldFolder : CoveredFolder {
  std::int64_t created_ns = 0;  // When the instance's container was created, since 1970.

  [[nodiscard]] std::string short_id() const;
  // Returns false only if the instance has certainly written nothing into the volume.
  [[nodiscard]] bool has_data() const;
  [[nodiscard]] bool may_replace_folder() const;
  // Copies the volume into the mount, and returns the path that has its files now. The instance
  // must have ended. The call can be repeated after an interruption.
  [[nodiscard]] Result<std::string> copy_home() const;
};

}  // namespace meseta::docker
