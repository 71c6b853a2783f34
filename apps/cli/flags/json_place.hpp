// locate_json_error() turns an error about a JSON text into a line and a column. Parsers count
// bytes from the start of the text, or name only the field.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace meseta::cli {

struct JsonError {
  std::size_t line = 0;  // From 1. 0: the place is not known.
  std::size_t column = 0;
  bool by_field = false;  // The place is that of the field that `message` begins with.
  std::string message;    // Without the place.
};

// `message` has the form `column 6: ...`, `invalid JSON: column 6: ...`, `limits[0].qps: ...`, or
// any other.
[[nodiscard]] JsonError locate_json_error(std::string_view json, const std::string& message);

}  // namespace meseta::cli
