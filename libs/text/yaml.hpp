// YamlNode is a strictly read YAML text: a tree of maps, lists and scalars with their places.
//
// It is one document without tags and duplicate keys, of limited size and depth. Aliases and merge
// keys (`<<`) are replaced by copies, which keep the places of their originals.
// Flow style (`{a: 1}`) is allowed, because the JSON of Mesos flags is written in it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "text/place.hpp"

namespace meseta {

inline constexpr std::size_t kYamlBytesMax = 64 << 20;
inline constexpr std::size_t kYamlDepthMax = 32;
inline constexpr std::size_t kYamlCopiedBytesMax = 32 << 20;  // For anchors, by bytes_of().

struct YamlEntry;

struct YamlNode {
  enum class Kind : std::uint8_t { Null, Scalar, List, Map };

  Kind kind = Kind::Null;
  TextPlace place;
  std::string text;                // Value of a scalar.
  bool quoted = false;             // Quoted values are texts, even `"1"`.
  std::vector<YamlNode> items;     // Items of a list.
  std::vector<YamlEntry> entries;  // Entries of a map, in order.

  // The value of a key, or null.
  [[nodiscard]] const YamlNode* find(std::string_view key) const;
  [[nodiscard]] YamlNode* find(std::string_view key);
};

struct YamlEntry {
  std::string key;
  TextPlace place;  // Place of the key.
  YamlNode value;
};

// About the memory that a copy takes.
[[nodiscard]] std::size_t bytes_of(const YamlNode& node);

// For error messages: `a map`, `a list`, `empty` or `'text'`.
std::string describe(const YamlNode& node);

// `true`, `True` or `TRUE`, and likewise false. Nullopt for other texts.
[[nodiscard]] std::optional<bool> yaml_bool(std::string_view text);

// Errors begin with `FILE:LINE:COLUMN: `.
[[nodiscard]] Result<YamlNode> parse_yaml(std::string_view text, const Sources& sources);

// The value of override `index`. It is flow style YAML if it begins with a bracket or a quote, else
// a scalar.
[[nodiscard]] Result<YamlNode> parse_override(std::string_view value, std::int32_t index,
                                              const Sources& sources);

}  // namespace meseta
