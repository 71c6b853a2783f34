// A guard file stores the services::VolumeGuard of a persistent volume, which decides whether this
// copy of the data may be used. The file is next to the VolumeNote and is removed with it. Most
// volumes have no guard file. All functions block on disk I/O.
#pragma once

#include <string>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"
#include "services/data/volume_guard.hpp"

namespace meseta {

// Returns the guard of `volume`, or the guard of a new volume if there is no guard file. `work` is
// the agent's work folder.
[[nodiscard]] Result<services::VolumeGuard> read_guard(const std::string& work,
                                                       const PersistentVolume& volume);
[[nodiscard]] Result<void> write_guard(const std::string& work, const PersistentVolume& volume,
                                       const services::VolumeGuard& guard);
// Sets up the guard of a volume that has just been created. `adopted` is true if the volume took
// over existing data. Such a volume keeps its guard file, and may be used if it has no such file.
// For any other volume, a leftover guard file is deleted, so that VolumeGuard::of_new() applies.
[[nodiscard]] Result<void> begin_guard(const std::string& work, const PersistentVolume& volume,
                                       bool adopted);
// Fails unless a task may use `volume`: the volume must be ready (volume_store.hpp), and its guard
// must allow use.
[[nodiscard]] Result<void> check_volume_is_usable(const std::string& work,
                                                  const PersistentVolume& volume);

}  // namespace meseta
