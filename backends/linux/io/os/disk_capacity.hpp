// DiskCapacity holds the size of a file system, and how much of it is free for users other than
// root.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace meseta {

struct DiskCapacity {
  std::uint64_t bytes = 0;
  std::uint64_t bytes_free = 0;
  // The total number of inodes, or 0 if the file system allocates inodes on demand.
  std::uint64_t inodes = 0;
  std::uint64_t inodes_free = 0;

  // Returns the values for the file system that contains `folder`. All values are 0 if the folder
  // does not exist.
  [[nodiscard]] static DiskCapacity of(const std::string& folder);
  // Returns the values for the file system that contains the open file `file`. All values are 0 on
  // an error.
  [[nodiscard]] static DiskCapacity of(int file);

  // Returns the used fraction of the bytes or of the inodes, whichever is larger, from 0 to 1.
  [[nodiscard]] double used_fraction() const;
  // Returns "space" or "inodes" if so little of that resource is free that a task might fail to
  // start. Otherwise returns an empty string.
  [[nodiscard]] std::string_view scarce_resource() const;
  [[nodiscard]] bool full() const { return !scarce_resource().empty(); }
};

}  // namespace meseta
