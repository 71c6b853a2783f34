// DiskSpace keeps an image from filling the disk, on which agents store their records.
#pragma once

#include <cstddef>
#include <cstdint>

#include "backends/linux/containers/common/kept_files.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class DiskSpace {
 public:
  // `file`: a descriptor of any file on the disk, which must stay open.
  explicit DiskSpace(int file) : file_(file) {}

  // What this process may remove to make room.
  [[nodiscard]] static KeptFiles& kept();

  // Call it before that many bytes are written. Refused: the disk is nearly full, even without the
  // kept files.
  [[nodiscard]] Result<void> take(std::size_t bytes);

 private:
  int file_;
  std::int64_t unchecked_ = 0;  // Bytes that may be written before the next check.
};

}  // namespace meseta
