// CacheEvictor removes the agent's cached image layers and fetched files when a fetch needs their
// disk space for the sandbox.
//
// The task's user is not allowed to remove them, so a child process that keeps the agent's
// privileges does it. The child receives nothing but byte counts. A process can have at most one
// CacheEvictor.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>

#include "backends/linux/containers/common/download_caches.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

class CacheEvictor {
 public:
  explicit CacheEvictor(const DownloadCaches& kept);
  CacheEvictor(const CacheEvictor&) = delete;
  CacheEvictor& operator=(const CacheEvictor&) = delete;
  ~CacheEvictor();

  // Tries to free enough disk space for `bytes` bytes. Call it before writing them. It reports no
  // error: if the disk is still full, the write fails.
  static void make_room(std::size_t bytes);

 private:
  Descriptor sandbox_;
  Descriptor socket_;  // The socket to the child process.
  pid_t child_ = -1;
  // The number of bytes that may be written before free space is checked again.
  std::int64_t unchecked_ = 0;
};

}  // namespace meseta
