// JSON flags: flags whose value is JSON, or the path of a file that contains it. The path may begin
// with `file://`.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/flags/flags.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

struct JsonOfFlag {
  std::string text;  // In UTF-8.
  std::string flag;  // `--acls`
  std::string file;  // Empty: the value of the flag is the JSON.

  // An error about the text with its place: `--acls: FILE:2:17: ...`, or `--acls: column 17: ...`.
  [[nodiscard]] std::string describe(const std::string& error) const;
};

// The file that the value names. Empty: the value is the JSON itself.
[[nodiscard]] std::string file_of_json_flag(const std::string& value);
[[nodiscard]] Result<JsonOfFlag> json_of_flag(const std::string& name, const std::string& value);

// Whether the text is JSON. Errors quote no part of it, as it may contain a secret.
[[nodiscard]] Result<void> check_json(const JsonOfFlag& json);

// Prints warnings about the text with their places.
void warn_of(const JsonOfFlag& json, const std::vector<std::string>& warnings);

// Stores what a parser has read from the text, or describes its error.
template <class T>
[[nodiscard]] Result<void> store(const JsonOfFlag& json, Result<T> parsed, T& to) {
  if (!parsed) return refuse(json.describe(parsed.error().message));
  to = *std::move(parsed);
  return {};
}

// Parses the flag into `to`, if it was given. For flags whose value contains a secret.
template <class T>
[[nodiscard]] Result<void> read_json_flag(const Flags& flags, const std::string& name,
                                          Result<T> (*parse)(std::string_view), T& to) {
  const auto given = flags.get(name);
  if (!given) return {};
  const auto json = json_of_flag(name, *given);
  if (!json) return tl::unexpected(json.error());
  if (auto valid = check_json(*json); !valid) return valid;
  return store(*json, parse(json->text), to);
}

}  // namespace meseta::cli
