// yaml_text() writes a YAML tree as the text of a scenario file.
#pragma once

#include <string>

#include "text/yaml.hpp"

namespace meseta {

// Maps of scalars are written on one line, all others as blocks. The text reads back as an equal
// tree, with other places.
std::string yaml_text(const YamlNode& root);

}  // namespace meseta
