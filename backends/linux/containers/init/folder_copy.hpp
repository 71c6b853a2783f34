// These functions copy a folder of an image into a volume. The copy preserves files, links, pipes,
// modes and times.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// Returns the names of at most `count_max` entries in the folder `path`, which is relative to
// `folder`. On failure, returns nothing and sets errno.
[[nodiscard]] std::optional<std::vector<std::string>> names_in(int folder, const std::string& path,
                                                               std::size_t count_max = SIZE_MAX);

// Copies the folder `from` into the empty folder `to`, and syncs the copy. If `reader` is root, the
// files keep their owners. Otherwise only the files that `reader` can read are copied, and `reader`
// owns the copies. No other process may change either folder meanwhile. On failure, returns false
// and sets errno.
[[nodiscard]] bool copy_folder(int from, int to, const Ids& reader);

// If `folder` has a subfolder `copy`, moves its entries into the subfolder `data`, which containers
// may have mounted. The call can be repeated after a crash. It may leave a subfolder `draft`
// behind. On failure, returns false and sets errno.
[[nodiscard]] bool finish_copy(int folder);
// Moves the entries of the subfolder `draft` of `folder` into the folder `to`. Existing entries are
// not replaced, and symbolic links in `to` are not followed, because containers can change them. On
// failure, returns false and sets errno.
[[nodiscard]] bool move_draft(int folder, int to);

}  // namespace meseta::init
