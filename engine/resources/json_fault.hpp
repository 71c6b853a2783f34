// JsonFault describes why parse_json() rejects a text. It has separate fields, so that a caller can
// act on the kind of error without parsing the message.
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
    InvalidValue,   // A value is not valid JSON. The message quotes that value.
    RepeatedField,  // An object has the same field twice. The message quotes the field's name.
    Limit,          // The text is too long, or is nested too deeply.
  };

  Kind kind = Kind::Syntax;
  std::size_t column = 1;
  std::string what;  // The error message without the `column N: ` prefix.

  // Returns the beginning of the message, such as `column 7: `.
  [[nodiscard]] std::string prefix() const { return "column " + std::to_string(column) + ": "; }
};

// Returns why parse_json() rejects the text, or no value if parse_json() accepts it.
[[nodiscard]] std::optional<JsonFault> find_json_fault(std::string_view text);

}  // namespace meseta
