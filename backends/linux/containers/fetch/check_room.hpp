// The room on a disk is what downloads can write without endangering the agent's own records.
#pragma once

#include <cstdint>

#include "engine/base/result.hpp"

namespace meseta {

// What an empty file counts for. So a number of bytes also bounds the inodes.
inline constexpr std::int64_t kInodeBytes = 4096;

// `file`: a descriptor of any file on the disk. Returns how many bytes can be written after these
// `bytes` before the next look. Refused: less would be free than a hundredth of the disk, or 1 GiB
// if that is less, or than a hundredth of its inodes.
[[nodiscard]] Result<std::int64_t> check_room(int file, std::uint64_t bytes);

}  // namespace meseta
