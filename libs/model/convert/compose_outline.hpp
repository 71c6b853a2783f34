// The outline of a Compose file is a digest of all that stays the same from one run of a pipeline
// to the next. It leaves out the tags and digests of images, the order of keys, and comments.
#pragma once

#include <string>

#include "text/yaml.hpp"

namespace meseta::convert {

// Call it before the variables are replaced, so that their values do not count either.
[[nodiscard]] std::string outline_of(const YamlNode& root);

}  // namespace meseta::convert
