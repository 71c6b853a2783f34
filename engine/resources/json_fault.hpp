// A JsonFault is why parse_json() refuses a text, in parts that a caller can decide by.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace meseta {

struct JsonFault {
  enum class Kind : std::uint8_t {
    Syntax,
    Word,           // A value is no JSON. The message quotes it.
    RepeatedField,  // The message quotes the name of the field.
    Limit,          // The text is too long, or is nested too deeply.
  };

  Kind kind = Kind::Syntax;
  std::size_t column = 1;
  std::string what;  // The message without its column.

  // Returns the beginning of the message, such as `column 7: `.
  [[nodiscard]] std::string place() const { return "column " + std::to_string(column) + ": "; }
};

// Returns nothing if parse_json() accepts the text.
[[nodiscard]] std::optional<JsonFault> find_json_fault(std::string_view text);

}  // namespace meseta
