// DiskRoom is the size of a disk, and what is free of it for other users than root.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace meseta {

struct DiskRoom {
  std::uint64_t bytes = 0;
  std::uint64_t bytes_free = 0;
  std::uint64_t inodes = 0;  // 0 if the file system makes them as they are needed.
  std::uint64_t inodes_free = 0;

  // Of the disk with this folder. All is 0 if there is no such folder.
  [[nodiscard]] static DiskRoom of(const std::string& folder);
  // The same for the disk with this open file.
  [[nodiscard]] static DiskRoom of(int file);

  // The used part of the bytes or of the inodes, whichever is larger: 0 to 1.
  [[nodiscard]] double used() const;
  // "space" or "inodes", if so little of it is free that a task may not start. Otherwise empty.
  [[nodiscard]] std::string_view lack() const;
  [[nodiscard]] bool full() const { return !lack().empty(); }
};

}  // namespace meseta
