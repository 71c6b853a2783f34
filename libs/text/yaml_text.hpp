// yaml_text() writes a YAML tree as the text of a scenario file.
#pragma once

#include <string>

#include "text/yaml.hpp"

namespace meseta {

// Returns the tree as YAML text. A map that contains only scalars is written on one line, and other
// maps are written as blocks. Parsing the text gives the same tree, apart from the positions.
std::string yaml_text(const YamlNode& root);

}  // namespace meseta
