// json_text() is a part of a YAML tree as JSON. The engine reads the values of Mesos flags as JSON.
#pragma once

#include <string>

#include "text/yaml.hpp"

namespace meseta {

// Texts in quotes become strings. Numbers, `true` and `false` without quotes keep their type.
[[nodiscard]] std::string json_text(const YamlNode& node);

}  // namespace meseta
