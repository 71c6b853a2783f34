// FoundImage is an image whose layers can be read, from wherever it is.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "backends/linux/containers/pull/next_bytes.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct FoundLayer {
  std::function<Result<NextBytes>()> open;  // Opens its archive, which may have to be fetched.
  std::string source = {};                  // Where it is fetched from; empty: it is in a file.
};

struct FoundImage {
  std::string config;              // The text of its configuration.
  std::vector<FoundLayer> layers;  // The lowest is the first.
  std::string digest = {};         // Of its index or manifest in a registry.
};

}  // namespace meseta
