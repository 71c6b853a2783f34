#include "cli/flags/json_flag.hpp"

#include "cli/flags/exit_status.hpp"
#include "cli/flags/json_place.hpp"
#include "engine/resources/json_fault.hpp"
#include "engine/resources/json_value.hpp"
#include "text/file.hpp"
#include "text/text_encoding.hpp"

namespace meseta::cli {

namespace {

constexpr std::string_view kBlanks = " \t\r\n";

bool is_json(std::string_view value) {
  const std::size_t begin = value.find_first_not_of(kBlanks);
  return begin != std::string::npos && (value[begin] == '{' || value[begin] == '[');
}

// Returns true if an error message may quote the value of this flag. The value of a credential flag
// may be a mistyped secret, so it is quoted only if it looks like a path.
bool may_quote_value(const std::string& name, const std::string& value) {
  if (name.find("credential") == std::string::npos) return true;
  return value.starts_with('/') || value.starts_with("./") || value.starts_with("../") ||
         value.starts_with("file://");
}

}  // namespace

std::string JsonOfFlag::describe(const std::string& error) const {
  const JsonError found = locate_json_error(text, error);
  if (!file.empty()) {
    const std::string place =
        found.line == 0 ? ""
                        : ":" + std::to_string(found.line) + ":" + std::to_string(found.column);
    return flag + ": " + file + place + ": " + found.message;
  }
  // For JSON on the command line, a field's name is easier to find than a column number.
  if (found.line == 0 || found.by_field) return flag + ": " + found.message;
  const std::string line = found.line == 1 ? "" : "line " + std::to_string(found.line) + ", ";
  return flag + ": " + line + "column " + std::to_string(found.column) + ": " + found.message;
}

std::string file_of_json_flag(const std::string& value) {
  constexpr std::string_view kFile = "file://";
  if (is_json(value)) return {};
  return value.starts_with(kFile) ? value.substr(kFile.size()) : value;
}

Result<JsonOfFlag> json_of_flag(const std::string& name, const std::string& value) {
  JsonOfFlag json{.text = value, .flag = "--" + name, .file = file_of_json_flag(value)};
  if (!json.file.empty()) {
    auto text = DiskFiles().read(json.file);
    if (!text && !may_quote_value(name, value)) {
      return refuse(json.flag + ": the value is neither JSON nor a readable file");
    }
    if (!text) return refuse(json.flag + ": " + text.error().message + ", or JSON");
    json.text = *std::move(text);
  }
  if (const std::size_t byte = find_non_utf8(json.text); byte != std::string::npos) {
    return refuse(
        json.describe("column " + std::to_string(byte + 1) + ": the text is not valid UTF-8"));
  }
  return json;
}

void warn_of(const JsonOfFlag& json, const std::vector<std::string>& warnings) {
  for (const std::string& warning : warnings) complain("warning: " + json.describe(warning));
}

Result<void> check_json(const JsonOfFlag& json) {
  const auto error = find_json_fault(json.text);
  if (!error) return {};
  // The text can be a secret, so no message quotes it.
  std::string what = error->what;
  if (error->kind == JsonFault::Kind::InvalidValue) what = "invalid value";
  if (error->kind == JsonFault::Kind::RepeatedField) what = "a field is listed twice";
  if (!is_json(json.text)) what = "invalid JSON; expected '{'";
  return refuse(json.describe(error->prefix() + what));
}

}  // namespace meseta::cli
