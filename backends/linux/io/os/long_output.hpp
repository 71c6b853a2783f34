// These functions keep the `stdout` or `stderr` file of a task from filling the disk.
//
// When the file grows too long, its beginning is removed while the task continues to write. The
// task writes directly to the file, and nothing after the removed part is lost:
//
//     | removed |  the file  |  what is written next
//     0       start          end                         offsets, as readers count them
//
// Readers count offsets from the first byte that the task ever wrote. The extended attribute
// `user.meseta.start` stores how many bytes were removed, so readers can keep following the file
// while it is shortened.
//
// This code is part of meseta-init, so it may use only the standard library.
#pragma once

#include <cstdint>

namespace meseta {

struct OutputStart {
  // The number of bytes that were removed, which is the readers' offset of the file's first byte.
  std::int64_t offset = 0;
  // True while bytes are being removed. Data that is read during that time may come from a
  // different offset.
  bool moving = false;
  friend bool operator==(const OutputStart&, const OutputStart&) = default;
};
[[nodiscard]] OutputStart output_start(int file);

// If the file is longer than `bytes_max`, removes whole disk blocks from its beginning until about
// half of `bytes_max` is left. This works on ext4 and XFS. On other file systems, the beginning
// becomes a hole of zeros that uses no disk space.
void trim_output(int file, std::int64_t bytes_max);

}  // namespace meseta
