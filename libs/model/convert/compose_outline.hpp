// The outline of a Compose file is a hash of the parts that stay the same between two runs of a
// deployment pipeline. The hash ignores the tags and digests of images, the order of keys, and
// comments.
#pragma once

#include <string>

#include "text/yaml.hpp"

namespace meseta::convert {

// Returns the outline of the Compose file `root`. Call this before the variables are replaced, so
// that their values do not affect the outline.
[[nodiscard]] std::string outline_of(const YamlNode& root);

}  // namespace meseta::convert
