// JsonValue is a parsed JSON document, for input of a few kilobytes such as flags.
//
// Numbers are kept as text, because only the caller knows how to interpret them, for example as a
// quantity or a port. Each value records its position in the input, for error messages.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct JsonValue {
  enum class Kind : std::uint8_t { Null, Bool, Number, String, Array, Object };

  Kind kind = Kind::Null;
  std::size_t column = 1;  // The position of the value's first byte in the input, counted from 1.
  // For a number, the number as it was written. For a string, its content without escapes. For a
  // Boolean, `true` or `false`.
  std::string text;
  // For an object, the name of each element of `items`. The names are distinct.
  std::vector<std::string> keys;
  std::vector<JsonValue> items;  // The items of an array or an object, in the order of the input.

  [[nodiscard]] const JsonValue* find(std::string_view key) const;
};

inline constexpr std::size_t kJsonDepthMax = 16;
// The maximum length of the input, in bytes.
inline constexpr std::size_t kJsonSizeMax = 1U << 20U;

// Parses JSON as defined by RFC 8259, without extensions. An error message begins with `column N:
// `.
[[nodiscard]] Result<JsonValue> parse_json(std::string_view text);

// Returns `text` as a JSON string, with quotes and escapes.
[[nodiscard]] std::string json_quoted(std::string_view text);
void append_json_quoted(std::string& json, std::string_view text);

}  // namespace meseta
