// unpack_layer() unpacks one layer of an image, which is a tar archive that is usually compressed.
#pragma once

#include <string>

#include "backends/linux/containers/pull/next_bytes.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Unpacks `packed` into the empty folder with the descriptor `folder`. Fails if the uncompressed
// archive does not have the `digest`. This is detected only at the end, when the files have already
// been written.
[[nodiscard]] Result<void> unpack_layer(NextBytes packed, const std::string& digest, int folder);

}  // namespace meseta
