// DiskSpace keeps an image from filling the disk on which agents store their records.
#pragma once

#include <cstddef>
#include <cstdint>

#include "backends/linux/containers/common/download_caches.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class DiskSpace {
 public:
  // `file` is a descriptor of any file on the disk, and must stay open.
  explicit DiskSpace(int file) : file_(file) {}

  // Returns the caches from which this process may remove files to free disk space.
  [[nodiscard]] static DownloadCaches& caches();

  // Makes sure that `bytes` more bytes fit on the disk, and removes cached files if necessary. Call
  // it before writing them. Fails if the disk is nearly full even after that.
  [[nodiscard]] Result<void> reserve(std::size_t bytes);

 private:
  int file_;
  // The number of bytes that may be written before free space is checked again.
  std::int64_t unchecked_ = 0;
};

}  // namespace meseta
