// A HeldFolder is a covered folder (covered_folders.hpp) whose anonymous volume is protected from
// removal by a volume rescue. See volume_rescue.hpp.
//
// Underneath the volume, the mount's own folder can contain files that the instance has never seen,
// such as the image's files. The instance's files replace that folder, unless someone has written
// to the folder while the instance ran. No file is deleted: the set of files that loses is kept
// next to the folder. If that set is the instance's files, no new instance starts there until a
// user has chosen between the two sets.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/containers/containerizers/docker/covered_folders.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Returns the ctime of the file at `path` in nanoseconds since 1970, or 0 if the file does not
// exist.
[[nodiscard]] std::int64_t change_time(const std::string& path);

// Returns the name of a rescued copy that was placed next to the folder `inner` because it could
// not replace that folder. Returns an empty string if there is no such copy.
[[nodiscard]] std::string displaced_copy(const Descriptor& mount, const std::string& inner);

struct HeldFolder : CoveredFolder {
  // The time at which the instance's container was created, in nanoseconds since 1970.
  std::int64_t created_ns = 0;

  [[nodiscard]] std::string short_id() const;
  // Returns true if the instance may have written to the volume. The result is false only if it has
  // certainly written nothing.
  [[nodiscard]] bool has_data() const;
  [[nodiscard]] bool may_replace_folder() const;
  // Copies the volume's files into the mount, and returns the host path at which they are
  // afterwards. The instance must have ended. The call can be repeated after an interruption.
  [[nodiscard]] Result<std::string> copy_to_mount() const;
};

}  // namespace meseta::docker
