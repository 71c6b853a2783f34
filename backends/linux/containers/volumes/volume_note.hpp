// VolumeNote is a file that says that the agent has made the folder of a persistent volume, and on
// which disk: `WORK/volume_notes/ROLE/ID/note`.
//
// It tells a folder that is lost from one that was never made. It is not in the volume, whose files
// all belong to tasks. Its lines are the type of the disk, its percent-encoded root, `identity`,
// and as decimal numbers `mode` and its bytes. Earlier agents wrote no bytes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// `work` is the agent's folder.
struct VolumeNote {
  PersistentVolume volume;  // Only its role, id, source, root and bytes.
  std::string identity;     // One word that tells a Mount disk from others.
  unsigned mode = 0755;     // That a Mount disk gets back when the volume is destroyed.

  // None if there is no note of this volume on this disk.
  [[nodiscard]] static std::optional<VolumeNote> of(const std::string& work,
                                                    const PersistentVolume& volume);
  [[nodiscard]] static std::vector<VolumeNote> all(const std::string& work);
  [[nodiscard]] static std::string folder(const std::string& work, const PersistentVolume& volume);

  [[nodiscard]] Result<void> write(const std::string& work) const;
  void remove(const std::string& work) const;
};

}  // namespace meseta
