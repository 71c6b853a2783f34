#include "backends/linux/io/os/long_output.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

namespace meseta {

namespace {

constexpr const char* kStart = "user.meseta.start";
// The stored offset is clamped to this value, because the file's owner can set it to any number.
constexpr std::int64_t kStartMax = std::int64_t{1} << 62;

// Stores `start` in the file's extended attribute, as `123`, or as `123+` while bytes are being
// removed.
void set_start(int file, const OutputStart& start) {
  const std::string text = std::to_string(start.offset) + (start.moving ? "+" : "");
  fsetxattr(file, kStart, text.data(), text.size(), 0);
}

}  // namespace

OutputStart output_start(int file) {
  std::array<char, 32> text{};
  const ssize_t size = fgetxattr(file, kStart, text.data(), text.size());
  if (size <= 0) return {};
  OutputStart start;
  const char* const end = text.data() + size;
  start.moving = std::from_chars(text.data(), end, start.offset).ptr != end;
  start.offset = std::clamp<std::int64_t>(start.offset, 0, kStartMax);
  return start;
}

void trim_output(int file, std::int64_t bytes_max) {
  struct stat about {};
  if (fstat(file, &about) != 0 || about.st_size <= bytes_max) return;
  const std::int64_t gone = (about.st_size - bytes_max / 2) / about.st_blksize * about.st_blksize;
  const std::int64_t start = output_start(file).offset;
  // Flush the remaining blocks first. Otherwise fallocate() would write them, and would block the
  // task while it does so.
  sync_file_range(file, gone, 0, SYNC_FILE_RANGE_WRITE_AND_WAIT);
  set_start(file, {.offset = start, .moving = true});
  const bool moved = fallocate(file, FALLOC_FL_COLLAPSE_RANGE, 0, gone) == 0;
  set_start(file, {.offset = start + (moved ? gone : 0)});
  if (!moved) fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, gone);
}

}  // namespace meseta
