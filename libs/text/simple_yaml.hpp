// parse_simple_yaml() is a fast parser for the subset of YAML that `meseta scenario from` writes:
// maps and lists of plain words and of double-quoted strings without escapes. For a large cluster,
// parsing with yaml-cpp would take longer than all the other work of `meseta plan`.
#pragma once

#include <optional>
#include <string_view>

#include "text/yaml.hpp"

namespace meseta {

// The maximum number of keys and values in one tree, for both this parser and yaml-cpp. Each of
// them takes about 120 bytes of memory.
inline constexpr std::size_t kYamlNodesMax = 1 << 22;

// Returns the same tree, with the same positions, as parsing with yaml-cpp would. Returns nothing
// if the text is outside the supported subset, whether or not it is valid YAML.
[[nodiscard]] std::optional<YamlNode> parse_simple_yaml(std::string_view text);

}  // namespace meseta
