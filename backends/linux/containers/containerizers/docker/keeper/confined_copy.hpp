// These functions safely copy a folder into a mount whose contents containers can change at the
// same time.
#pragma once

#include <string>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

// Returns true if `folder` contains at least one entry. Returns false if it is empty, is not open,
// or cannot be read.
[[nodiscard]] bool has_entries(const Descriptor& folder);
// Opens the folder `inner` below `mount` for reading. Fails with ELOOP if the path contains a
// symbolic link.
[[nodiscard]] Descriptor open_without_links(const Descriptor& mount, const std::string& inner);

// Copies the folder `from` to the path `to` below `mount`. No symbolic link can redirect the copy
// outside the mount, and the files appear all together or not at all. Returns 0 or an errno value,
// which is ENOTEMPTY if `to` already contains files. The caller must be root.
[[nodiscard]] int copy_into_mount(const std::string& from, const Descriptor& mount,
                                  const std::string& to);

}  // namespace meseta::docker
