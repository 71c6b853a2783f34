// A folder copy has the files, links, pipes, modes and times of a folder of an image.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// The entries of `path` in `folder`. None: see errno.
[[nodiscard]] std::optional<std::vector<std::string>> names_in(int folder, const std::string& path,
                                                               std::size_t count_max = SIZE_MAX);

// Copies into the empty folder `to`, durably. For root the files keep their owners; another
// `reader` gets the files it can read. No other process may change either folder. False: see
// errno.
[[nodiscard]] bool copy_folder(int from, int to, const Ids& reader);

// Moves the entries of `copy` in `folder`, if there is one, into `data`, which containers may have
// mounted. A crash can interrupt it. It may leave a folder `draft`. False: see errno.
[[nodiscard]] bool finish_copy(int folder);
// Moves the entries of `draft` in `folder` into the folder `to`, in the same way. It follows no
// link in `to`, which containers can change. False: see errno.
[[nodiscard]] bool move_draft(int folder, int to);

}  // namespace meseta::init
