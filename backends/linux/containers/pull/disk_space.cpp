#include "backends/linux/containers/pull/disk_space.hpp"

#include "backends/linux/containers/fetch/check_room.hpp"

namespace meseta {

KeptFiles& DiskSpace::kept() {
  static KeptFiles files;
  return files;
}

Result<void> DiskSpace::take(std::size_t bytes) {
  unchecked_ -= static_cast<std::int64_t>(bytes);
  if (unchecked_ >= 0) return {};
  Result<std::int64_t> room;
  const auto enough = [&] {
    room = check_room(file_, bytes);
    return room.has_value();
  };
  make_room(kept(), file_, enough);
  if (!room && !enough()) return tl::unexpected(room.error());
  unchecked_ = *room;
  return {};
}

}  // namespace meseta
