// The volume store is the data of an agent's persistent volumes on its disks.
//
// A volume is ready if it has a note (volume_note.hpp) and the folder that the note describes. Only
// the data of a ready volume are ever removed. Other data become those of a volume only if the
// operator has put the file `.meseta-adopt` among them, with `ROLE/ID` in it.
//
// All functions wait for the disk. `work` is the agent's folder. An error names the volume.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] Result<void> check_volume_is_ready(const std::string& work,
                                                 const PersistentVolume& volume);

// Refused if there are data in the place of one of them.
[[nodiscard]] Result<void> create_volume_data(const std::string& work,
                                              const std::vector<PersistentVolume>& volumes);
// Leaves files when another thread sets `stopped`.
[[nodiscard]] Result<void> destroy_volume_data(const std::string& work,
                                               const PersistentVolume& volume,
                                               const std::atomic<bool>& stopped);

// If the root of this Mount disk is a mount point, the disk counts as absent whenever it is none.
[[nodiscard]] Result<void> remember_mount_point(const std::string& work,
                                                const PersistentVolume& disk);
// For a volume of the checkpoint, when an agent starts. Adopts data, and makes the folder that an
// earlier release did not make. A folder that is lost is not made again.
[[nodiscard]] Result<void> recover_volume_data(const std::string& work,
                                               const PersistentVolume& volume);

}  // namespace meseta
