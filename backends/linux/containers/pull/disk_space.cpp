#include "backends/linux/containers/pull/disk_space.hpp"

#include "backends/linux/containers/fetch/check_room.hpp"

namespace meseta {

DownloadCaches& DiskSpace::caches() {
  static DownloadCaches files;
  return files;
}

Result<void> DiskSpace::reserve(std::size_t bytes) {
  unchecked_ -= static_cast<std::int64_t>(bytes);
  if (unchecked_ >= 0) return {};
  Result<std::int64_t> available;
  const auto enough = [&] {
    available = check_free_space(file_, bytes);
    return available.has_value();
  };
  make_room(caches(), file_, enough);
  if (!available && !enough()) return std::unexpected(available.error());
  unchecked_ = *available;
  return {};
}

}  // namespace meseta
