#include "cli/flags/json_place.hpp"

#include <algorithm>
#include <optional>

#include "engine/base/utf8.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::cli {

namespace {

// Returns the child of `value` that `step` names, or null if there is none. `step` is an array
// index such as `[2]`, or a key.
const JsonValue* step_into(const JsonValue& value, std::string_view step) {
  if (!step.starts_with('[')) return value.find(step);
  const auto index = read_number(step.substr(1, step.find(']') - 1));
  const bool there = value.kind == JsonValue::Kind::Array && index && *index < value.items.size();
  return there ? &value.items[*index] : nullptr;
}

// Returns the byte position of the field at `path`. If that field does not exist, returns the
// position of its deepest existing parent other than the root.
std::optional<std::size_t> column_of_field(std::string_view json, std::string_view path) {
  const auto root = parse_json(json);
  if (!root) return std::nullopt;
  const JsonValue* value = &*root;
  for (bool first = true; !path.empty(); first = false) {
    const std::size_t end = std::min(path.find_first_of(".[", 1), path.size());
    const JsonValue* const next = step_into(*value, path.substr(0, end));
    // The first step may be a name for the whole text, as in `acls.run_tasks`, so it need not
    // exist.
    if (next == nullptr && !first) break;
    if (next != nullptr) value = next;
    path.remove_prefix(end);
    if (path.starts_with('.')) path.remove_prefix(1);
  }
  if (value == &*root) return std::nullopt;
  return value->column;
}

// Converts a byte position, starting at 1, into the line and column of `error`. The column counts
// characters, not bytes, as editors do.
void set_line_and_column(std::string_view json, std::size_t byte, JsonError& error) {
  const std::string_view before = json.substr(0, std::min(byte - 1, json.size()));
  // On the first line, npos + 1 wraps around to 0.
  const std::size_t line_begin = before.rfind('\n') + 1;
  error.line = static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n')) + 1;
  error.column = count_characters(before.substr(line_begin)) + 1;
}

}  // namespace

JsonError locate_json_error(std::string_view json, const std::string& message) {
  constexpr std::string_view kInvalid = "invalid JSON: ";
  constexpr std::string_view kColumn = "column ";
  std::string_view rest = message;
  if (rest.starts_with(kInvalid)) rest.remove_prefix(kInvalid.size());
  const std::size_t colon = rest.find(": ");
  JsonError error{.message = message};
  if (colon == std::string_view::npos) return error;
  if (rest.starts_with(kColumn)) {
    const auto byte = read_number(rest.substr(kColumn.size(), colon - kColumn.size()));
    if (!byte || *byte == 0) return error;
    set_line_and_column(json, *byte, error);
    error.message = rest.substr(colon + 2);
  } else if (const auto byte = column_of_field(json, rest.substr(0, colon))) {
    set_line_and_column(json, *byte, error);
    error.by_field = true;
  }
  return error;
}

}  // namespace meseta::cli
