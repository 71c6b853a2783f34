// These functions create, check and remove the data of an agent's persistent volumes on its disks.
//
// A volume is ready if it has a note (volume_note.hpp) and the folder that the note describes. Only
// the data of a ready volume are ever removed. Other existing data are adopted as a volume's data
// only if the operator has put a file `.meseta-adopt` with the text `ROLE/ID` into their folder.
//
// All functions block on disk I/O. `work` is the agent's work folder. Each error message names the
// volume.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] Result<void> check_volume_is_ready(const std::string& work,
                                                 const PersistentVolume& volume);

// Creates the folders and notes of `volumes`. Fails if the folder of any of them already holds data
// that are not marked for adoption.
[[nodiscard]] Result<void> create_volume_data(const std::string& work,
                                              const std::vector<PersistentVolume>& volumes);
// Removes the data and the note of `volume`. If another thread sets `stopped`, the remaining files
// are left in place.
[[nodiscard]] Result<void> destroy_volume_data(const std::string& work,
                                               const PersistentVolume& volume,
                                               const std::atomic<bool>& stopped);

// Records that the root of this Mount disk is a mount point, if it currently is one. From then on,
// the disk counts as absent whenever nothing is mounted there.
[[nodiscard]] Result<void> remember_mount_point(const std::string& work,
                                                const PersistentVolume& disk);
// Prepares a volume from the checkpoint when the agent starts. It adopts data that are marked for
// adoption, and creates the folder if an earlier release never created it. A folder that was lost
// is not created again.
[[nodiscard]] Result<void> recover_volume_data(const std::string& work,
                                               const PersistentVolume& volume);

}  // namespace meseta
