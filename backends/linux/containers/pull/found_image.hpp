// A FoundImage is an image whose layers can be read, whether it is in a registry or in local files.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "backends/linux/containers/pull/next_bytes.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct FoundLayer {
  // Opens the layer's archive, and downloads it first if necessary.
  std::function<Result<NextBytes>()> open;
  // Identifies where the layer is downloaded from. It is empty if the layer is in a local file.
  std::string source = {};
};

struct FoundImage {
  std::string config;              // The JSON text of the image's configuration.
  std::vector<FoundLayer> layers;  // The layers, starting with the bottom layer.
  // The digest of the image's index or manifest in its registry. It is empty for a local image.
  std::string digest = {};
};

}  // namespace meseta
