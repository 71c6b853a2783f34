// A confined copy writes a folder into a mount that containers can change at the same time.
#pragma once

#include <string>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

// Returns false also if the folder is not open or cannot be read.
[[nodiscard]] bool has_entries(const Descriptor& folder);
// Opens the folder `inner` of the mount for reading. It fails with ELOOP if the path has a link.
[[nodiscard]] Descriptor open_without_links(const Descriptor& mount, const std::string& inner);

// Copies the folder `from` to the path `to` in the mount. No link can lead the copy out of the
// mount, and the files appear together or not at all. Returns 0 or an error number, which is
// ENOTEMPTY if `to` has files already. The caller must be root.
[[nodiscard]] int copy_into_mount(const std::string& from, const Descriptor& mount,
                                  const std::string& to);

}  // namespace meseta::docker
