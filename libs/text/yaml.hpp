// YamlNode is a parsed YAML text: a tree of maps, lists and scalars, each with its position in the
// input.
//
// Parsing is strict. The text must be a single document of limited size and depth, without tags and
// without duplicate keys. Aliases and merge keys (`<<`) are replaced by copies, which keep the
// positions of their originals. Flow style (`{a: 1}`) is allowed, because the JSON values of Mesos
// flags are written in it.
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
// The maximum total size of the copies that anchors and aliases cause, as measured by bytes_of().
inline constexpr std::size_t kYamlCopiedBytesMax = 32 << 20;

struct YamlEntry;

struct YamlNode {
  enum class Kind : std::uint8_t { Null, Scalar, List, Map };

  Kind kind = Kind::Null;
  TextPlace place;
  std::string text;  // Value of a scalar.
  // True if the scalar was quoted. A quoted scalar is always a string, even `"1"`.
  bool quoted = false;
  std::vector<YamlNode> items;     // Items of a list.
  std::vector<YamlEntry> entries;  // Entries of a map, in order.

  // Returns the value of this key in a map, or null if there is no such key.
  [[nodiscard]] const YamlNode* find(std::string_view key) const;
  [[nodiscard]] YamlNode* find(std::string_view key);
};

struct YamlEntry {
  std::string key;
  TextPlace place;  // The position of the key.
  YamlNode value;
};

// Returns an estimate of the memory that a copy of the node takes, including its children.
[[nodiscard]] std::size_t bytes_of(const YamlNode& node);

// Describes the node for error messages, as `a map`, `a list`, `empty` or `'text'`.
std::string describe(const YamlNode& node);

// Returns true for `true`, `True` and `TRUE`, and false for the same spellings of `false`. Returns
// nothing for any other text.
[[nodiscard]] std::optional<bool> yaml_bool(std::string_view text);

// Parses a YAML document. Error messages begin with `FILE:LINE:COLUMN: `.
[[nodiscard]] Result<YamlNode> parse_yaml(std::string_view text, const Sources& sources);

// Parses the value of the `--set` override with this index. A value that begins with a bracket or a
// quote is parsed as flow-style YAML. Any other value is taken as a scalar, or as null if it is
// empty.
[[nodiscard]] Result<YamlNode> parse_override(std::string_view value, std::int32_t index,
                                              const Sources& sources);

}  // namespace meseta
