#include "backends/linux/fetch/check_room.hpp"

#include <sys/statvfs.h>

#include <algorithm>
#include <string>

namespace meseta {

Result<std::int64_t> check_room(int file, std::uint64_t bytes) {
  constexpr std::uint64_t kPartKept = 100;
  constexpr std::uint64_t kBytesKeptMax = std::uint64_t{1} << 30U;
  constexpr std::uint64_t kInodesKeptMin = 16;  // One file can need several new folders.
  constexpr std::uint64_t kWriters = 8;         // So many can write unseen by each other.
  struct statvfs disk {};
  if (fstatvfs(file, &disk) != 0 || disk.f_blocks == 0) return 0;
  const std::uint64_t size = std::uint64_t{disk.f_blocks} * disk.f_frsize;
  const std::uint64_t free = std::uint64_t{disk.f_bavail} * disk.f_frsize;
  std::uint64_t kept = std::min(size / kPartKept, kBytesKeptMax);
  if (free < kept + bytes) {
    return refuse("disk nearly full: " + std::to_string(free) + " bytes free; expected at least " +
                  std::to_string(kept + bytes));
  }
  if (disk.f_files > 0) {  // Some file systems have no fixed number.
    const auto inodes = std::max<std::uint64_t>(disk.f_files / kPartKept, kInodesKeptMin);
    if (disk.f_favail < inodes) {
      return refuse("disk nearly full: " + std::to_string(disk.f_favail) +
                    " inodes free; expected at least " + std::to_string(inodes));
    }
    kept = std::min(kept / kInodeBytes, inodes) * kInodeBytes;
  }
  return static_cast<std::int64_t>(kept / kWriters);
}

}  // namespace meseta
