#include "backends/linux/io/os/disk_capacity.hpp"

#include <fcntl.h>
#include <sys/statvfs.h>

#include <algorithm>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

DiskCapacity DiskCapacity::of(const std::string& folder) {
  return of(Descriptor(open(folder.c_str(), O_PATH | O_CLOEXEC)).get());
}

DiskCapacity DiskCapacity::of(int file) {
  struct statvfs disk {};
  if (fstatvfs(file, &disk) != 0) return {};
  return {.bytes = disk.f_blocks * disk.f_frsize,
          .bytes_free = disk.f_bavail * disk.f_frsize,
          .inodes = disk.f_files,
          .inodes_free = disk.f_favail};
}

double DiskCapacity::used_fraction() const {
  const auto part = [](std::uint64_t free, std::uint64_t all) {
    return all == 0 ? 0 : 1 - static_cast<double>(free) / static_cast<double>(all);
  };
  return std::max(part(bytes_free, bytes), part(inodes_free, inodes));
}

std::string_view DiskCapacity::scarce_resource() const {
  constexpr std::uint64_t kFreeBytesMin = 64U << 20U;
  constexpr std::uint64_t kFreeInodesMin = 1'000;
  // On a small disk, it is enough if 1/50 of the bytes and of the inodes is free.
  constexpr std::uint64_t kParts = 50;
  if (bytes_free < std::min(kFreeBytesMin, bytes / kParts)) return "space";
  return inodes_free < std::min(kFreeInodesMin, inodes / kParts) ? "inodes" : "";
}

}  // namespace meseta
