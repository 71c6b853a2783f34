// A guard file has the services::VolumeGuard of a persistent volume. It lies beside the VolumeNote,
// and ends with it. Most volumes have none. All functions wait for the disk.
#pragma once

#include <string>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"
#include "services/data/volume_guard.hpp"

namespace meseta {

// `work` is the agent's folder.
[[nodiscard]] Result<services::VolumeGuard> read_guard(const std::string& work,
                                                       const PersistentVolume& volume);
[[nodiscard]] Result<void> write_guard(const std::string& work, const PersistentVolume& volume,
                                       const services::VolumeGuard& guard);
// For a volume that was just made. One that is `adopted` keeps its guard, or else is open.
[[nodiscard]] Result<void> begin_guard(const std::string& work, const PersistentVolume& volume,
                                       bool adopted);
// Whether a task may have the volume: it is ready, and its guard is open.
[[nodiscard]] Result<void> check_volume_is_usable(const std::string& work,
                                                  const PersistentVolume& volume);

}  // namespace meseta
