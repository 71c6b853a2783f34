// JsonValue is a parsed JSON document, for input of a few kilobytes such as flags.
//
// Numbers are kept as text, as their meaning (a quantity, a port) is known only to the caller. Each
// value has its column, for error messages.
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
  std::size_t column = 1;         // The position of the first byte, counted from 1.
  std::string text;               // The number as written, the unescaped string, `true` or `false`.
  std::vector<std::string> keys;  // The names of an object's items, without duplicates.
  std::vector<JsonValue> items;   // The items of an array or an object, in the order of the input.

  [[nodiscard]] const JsonValue* find(std::string_view key) const;
};

inline constexpr std::size_t kJsonDepthMax = 16;
inline constexpr std::size_t kJsonSizeMax = 1U << 20U;  // Bytes.

// Accepts exactly RFC 8259. Errors begin with `column N: `.
[[nodiscard]] Result<JsonValue> parse_json(std::string_view text);

// Returns `text` as a JSON string, with quotes and escapes.
[[nodiscard]] std::string json_quoted(std::string_view text);
void append_json_quoted(std::string& json, std::string_view text);

}  // namespace meseta
