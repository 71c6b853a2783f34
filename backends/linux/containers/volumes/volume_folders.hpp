// These functions create and inspect the folders of persistent volumes and of their notes
// (volume_note.hpp) on a disk.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Creates the folder `path` with `mode` unless it exists, and any missing parent folders with mode
// 0755. The new folders are synced, so they survive a crash.
[[nodiscard]] Result<void> make_durable_folder(const std::string& path, mode_t mode);
// Syncs `folder` to the disk, so that its list of entries survives a crash.
[[nodiscard]] Result<void> sync_entries_of(const std::string& folder);

// Returns true if there are data at `path`, or if `path` cannot be read. Returns false if `path`
// does not exist, or is a folder with nothing but an unused lost+found.
[[nodiscard]] bool holds_data(const std::string& path);

// Returns a volume for each folder ROLE/ID below the folder `roles`, sorted by path. Only the role
// and the id of each volume are set.
[[nodiscard]] std::vector<PersistentVolume> volumes_below(const std::string& roles);

}  // namespace meseta
