#include "engine/resources/disk.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

constexpr std::size_t kVolumeIdMax = 255;  // The maximum length of a file name, in bytes.

bool is_file_name(std::string_view id) {
  return id.size() <= kVolumeIdMax && id != "." && id != ".." &&
         std::none_of(id.begin(), id.end(),
                      [](char c) { return c == '/' || c == '\\' || is_blank_or_control(c); });
}

}  // namespace

Result<void> validate_disk(const Disk& disk) {
  if (disk.metadata.size() > kLabelsMax) {
    return refuse("disk has " + std::to_string(disk.metadata.size()) + " labels; at most " +
                  std::to_string(kLabelsMax));
  }
  if (!disk.root.empty() && disk.source != DiskSource::Path && disk.source != DiskSource::Mount) {
    return refuse("disk has the root " + quote_input(disk.root.view()) +
                  " but is not of type PATH or MOUNT; expected one of these types");
  }
  if (!disk.persistent()) {
    if (disk.container_path.empty()) return {};
    return refuse("volume has no persistence id; expected one such as data-1");
  }
  const std::string_view id = disk.persistence_id.view();
  if (!is_file_name(id)) {
    return refuse("persistence id " + quote_input(id) +
                  " is not a file name; expected one such as data-1");
  }
  if (disk.source == DiskSource::Block || disk.source == DiskSource::Raw) {
    return refuse("persistent volume is on a RAW or BLOCK disk; expected a mounted disk");
  }
  if (disk.container_path.empty()) {
    return refuse("persistent volume has no container path; expected one such as data");
  }
  return {};
}

}  // namespace meseta
