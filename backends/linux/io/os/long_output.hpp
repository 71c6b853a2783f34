// A long output is a `stdout` or `stderr` of a task that is kept from filling the disk.
//
// When the file grows too long, its beginning is removed while the task goes on writing. The rest
// stays complete, and the task writes directly to the file:
//
//     | removed |  the file  |  what is written next
//     0       start          end                         offsets, as readers count them
//
// Readers count from the first byte that the task has written. The file stores how many bytes were
// removed (in the attribute `user.meseta.start`), so they can follow it all the time.
//
// Part of meseta-init: standard library only.
#pragma once

#include <cstdint>

namespace meseta {

struct OutputStart {
  std::int64_t offset = 0;  // Of the first byte in the file, in bytes.
  bool moving = false;      // Bytes are being removed: data read now can come from another offset.
  friend bool operator==(const OutputStart&, const OutputStart&) = default;
};
[[nodiscard]] OutputStart output_start(int file);

// If the file is longer than `bytes_max`, removes all but half of that, in whole blocks of the
// disk. ext4 and XFS can do this. On other file systems the beginning becomes zeros that use no
// space.
void shorten(int file, std::int64_t bytes_max);

}  // namespace meseta
