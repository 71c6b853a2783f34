// ForeignYaml is a file of Compose or Marathon. It is read as parse_yaml() reads, but can have the
// standard tags of YAML, such as `!!str`, and the tags `!reset` and `!override` of Compose.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "text/yaml.hpp"

namespace meseta {

enum class MergeTag : std::uint8_t { Reset, Override };

// The tags of Compose, by the line and the column of the value that has one.
using MergeTags = std::map<std::pair<std::uint32_t, std::uint32_t>, MergeTag>;

struct ForeignYaml {
  YamlNode root;  // The standard tags are applied: `!!str 1` is read as `"1"`.
  MergeTags tags;
};

[[nodiscard]] Result<ForeignYaml> parse_foreign_yaml(std::string_view text, const Sources& sources);

}  // namespace meseta
