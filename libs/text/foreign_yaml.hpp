// ForeignYaml is a parsed file of Compose or Marathon. It is parsed like parse_yaml() does, but may
// also contain the standard YAML tags, such as `!!str`, and the Compose tags `!reset` and
// `!override`.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "text/yaml.hpp"

namespace meseta {

enum class MergeTag : std::uint8_t { Reset, Override };

// The Compose tags in a file, keyed by the line and column of the tagged value.
using MergeTags = std::map<std::pair<std::uint32_t, std::uint32_t>, MergeTag>;

struct ForeignYaml {
  YamlNode root;  // The standard tags are applied: `!!str 1` is read as `"1"`.
  MergeTags tags;
};

[[nodiscard]] Result<ForeignYaml> parse_foreign_yaml(std::string_view text, const Sources& sources);

}  // namespace meseta
