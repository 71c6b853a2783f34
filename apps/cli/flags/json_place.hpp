// locate_json_error() finds the line and column to which an error about a JSON text refers. The
// parsers report only a byte offset from the start of the text, or the name of a field.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace meseta::cli {

struct JsonError {
  std::size_t line = 0;  // The line number, starting at 1, or 0 if the position is unknown.
  std::size_t column = 0;
  // True if the position was found from the field name with which `message` begins.
  bool by_field = false;
  std::string message;  // The error message, without the position.
};

// Returns the position in `json` to which `message` refers. The recognized forms are `column 6:
// ...`, `invalid JSON: column 6: ...` and `limits[0].qps: ...`. For any other message, the position
// is unknown.
[[nodiscard]] JsonError locate_json_error(std::string_view json, const std::string& message);

}  // namespace meseta::cli
