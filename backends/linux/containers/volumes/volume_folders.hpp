// Volume folders are the folders of persistent volumes and of their notes, as a disk has them.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Makes the folder unless it exists, and those above it with the mode 0755. They survive a crash.
[[nodiscard]] Result<void> make_durable_folder(const std::string& path, mode_t mode);
// Makes the list of its entries durable.
[[nodiscard]] Result<void> sync_entries_of(const std::string& folder);

// False if there is nothing at the path, or a folder that is as empty as a new file system. True if
// it cannot be read.
[[nodiscard]] bool holds_data(const std::string& path);

// A role and an id for each `roles/ROLE/ID`, sorted.
[[nodiscard]] std::vector<PersistentVolume> volumes_below(const std::string& roles);

}  // namespace meseta
