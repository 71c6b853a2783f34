// Unpacks a layer of an image: a tar archive, mostly compressed.
#pragma once

#include <string>

#include "backends/linux/containers/pull/next_bytes.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// `digest`: that of the archive, without compression. `folder`: a descriptor of an empty folder.
// Also refuses a layer with another digest, when its files are there already.
[[nodiscard]] Result<void> unpack_layer(NextBytes packed, const std::string& digest, int folder);

}  // namespace meseta
