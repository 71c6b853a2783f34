// Simple YAML is what `meseta scenario from` writes: maps and lists of words and of texts in double
// quotes without escapes. For a large cluster yaml-cpp would take longer than all the rest of a
// plan.
#pragma once

#include <optional>
#include <string_view>

#include "text/yaml.hpp"

namespace meseta {

// Keys and values of one tree, for both readers. Each takes about 120 bytes.
inline constexpr std::size_t kYamlNodesMax = 1 << 22;

// The tree that yaml-cpp gives, with the same places. Nothing for any other text, valid or not.
[[nodiscard]] std::optional<YamlNode> parse_simple_yaml(std::string_view text);

}  // namespace meseta
