// check_free_space() keeps downloads from filling a disk so far that the agent cannot write its own
// records.
#pragma once

#include <cstdint>

#include "engine/base/result.hpp"

namespace meseta {

// The number of bytes that an empty file counts as. A limit in bytes thus also limits the number of
// inodes.
inline constexpr std::int64_t kInodeBytes = 4096;

// Checks that `bytes` more bytes fit on the disk that holds the open `file`. Returns how many
// further bytes may be written before the next check. Fails if the free space would drop below 1%
// of the disk or 1 GiB, whichever is smaller, or if less than 1% of the inodes are free.
[[nodiscard]] Result<std::int64_t> check_free_space(int file, std::uint64_t bytes);

}  // namespace meseta
