// json_text() converts a part of a YAML tree to JSON. This is needed because the engine reads the
// values of Mesos flags as JSON.
#pragma once

#include <string>

#include "text/yaml.hpp"

namespace meseta {

// Returns the node as JSON text. Unquoted numbers, `true` and `false` keep their type. All other
// scalars become strings.
[[nodiscard]] std::string json_text(const YamlNode& node);

}  // namespace meseta
