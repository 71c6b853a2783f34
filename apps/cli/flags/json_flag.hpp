// A JSON flag is a flag whose value is either JSON text or the path of a file that contains JSON.
// The path may begin with `file://`.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/flags/flags.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

struct JsonOfFlag {
  std::string text;  // The JSON text, in UTF-8.
  std::string flag;  // The flag's name with its dashes, such as `--acls`.
  // The file from which the text was read, or empty if the flag's value was the JSON itself.
  std::string file;

  // Prefixes an error message about the text with the flag and the position of the error, as in
  // `--acls: FILE:2:17: ...` or `--acls: column 17: ...`.
  [[nodiscard]] std::string describe(const std::string& error) const;
};

// Returns the path of the file that the value names, or an empty string if the value is JSON text.
[[nodiscard]] std::string file_of_json_flag(const std::string& value);
[[nodiscard]] Result<JsonOfFlag> json_of_flag(const std::string& name, const std::string& value);

// Returns an error if the text is not valid JSON. The message does not quote the text, which may
// contain a secret.
[[nodiscard]] Result<void> check_json(const JsonOfFlag& json);

// Prints each warning, prefixed with the flag and the position in the JSON text.
void warn_of(const JsonOfFlag& json, const std::vector<std::string>& warnings);

// Moves the parser's result into `to`. If parsing failed, returns the error with the flag and the
// position added.
template <class T>
[[nodiscard]] Result<void> store(const JsonOfFlag& json, Result<T> parsed, T& to) {
  if (!parsed) return refuse(json.describe(parsed.error().message));
  to = *std::move(parsed);
  return {};
}

// Parses the flag `name` into `to`, if the flag was given. Use this for flags whose value contains
// a secret, because syntax errors do not quote the value.
template <class T>
[[nodiscard]] Result<void> read_json_flag(const Flags& flags, const std::string& name,
                                          Result<T> (*parse)(std::string_view), T& to) {
  const auto given = flags.get(name);
  if (!given) return {};
  const auto json = json_of_flag(name, *given);
  if (!json) return std::unexpected(json.error());
  if (auto valid = check_json(*json); !valid) return valid;
  return store(*json, parse(json->text), to);
}

}  // namespace meseta::cli
