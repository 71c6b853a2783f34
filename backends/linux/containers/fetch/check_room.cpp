#include "backends/linux/containers/fetch/check_room.hpp"

#include <algorithm>
#include <string>

#include "backends/linux/io/os/disk_capacity.hpp"

namespace meseta {

Result<std::int64_t> check_free_space(int file, std::uint64_t bytes) {
  constexpr std::uint64_t kPartKept = 100;
  constexpr std::uint64_t kBytesKeptMax = std::uint64_t{1} << 30U;
  constexpr std::uint64_t kInodesKeptMin = 16;  // One file can need several new folders.
  // The number of processes that can write at the same time, each between two of its checks,
  // without using up the reserved space.
  constexpr std::uint64_t kWriters = 8;
  const DiskCapacity disk = DiskCapacity::of(file);
  if (disk.bytes == 0) return 0;
  std::uint64_t kept = std::min(disk.bytes / kPartKept, kBytesKeptMax);
  if (disk.bytes_free < kept + bytes) {
    return refuse("disk nearly full: " + std::to_string(disk.bytes_free) +
                  " bytes free; expected at least " + std::to_string(kept + bytes));
  }
  if (disk.inodes > 0) {
    const auto inodes = std::max(disk.inodes / kPartKept, kInodesKeptMin);
    if (disk.inodes_free < inodes) {
      return refuse("disk nearly full: " + std::to_string(disk.inodes_free) +
                    " inodes free; expected at least " + std::to_string(inodes));
    }
    kept = std::min(kept / kInodeBytes, inodes) * kInodeBytes;
  }
  return static_cast<std::int64_t>(kept / kWriters);
}

}  // namespace meseta
