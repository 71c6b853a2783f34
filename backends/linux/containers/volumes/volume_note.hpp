// A VolumeNote is the file `WORK/volume_notes/ROLE/ID/note`. It records that the agent has created
// the folder of a persistent volume, and on which disk.
//
// The note lets the agent distinguish a lost folder from a folder that was never created. It is
// stored outside of the volume, because all files in a volume belong to tasks. Its lines are the
// type of the disk, the disk's percent-encoded root, `identity`, `mode` in decimal, and the
// volume's size in bytes. Notes from earlier releases lack the size.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// In all functions, `work` is the agent's work folder.
struct VolumeNote {
  PersistentVolume volume;  // The volume. Only its role, id, source, root and bytes are stored.
  // For a Mount disk, one word that distinguishes it from other disks. It is empty for other kinds
  // of disk.
  std::string identity;
  // The mode that is restored on the top folder of a Mount disk when the volume is destroyed.
  unsigned mode = 0755;

  // Returns the note of `volume`, or nothing if there is no note or the note names a different
  // disk.
  [[nodiscard]] static std::optional<VolumeNote> of(const std::string& work,
                                                    const PersistentVolume& volume);
  [[nodiscard]] static std::vector<VolumeNote> all(const std::string& work);
  [[nodiscard]] static std::string folder(const std::string& work, const PersistentVolume& volume);

  [[nodiscard]] Result<void> write(const std::string& work) const;
  void remove(const std::string& work) const;
};

}  // namespace meseta
