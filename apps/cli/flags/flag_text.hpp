// flag_text() returns the value of a flag as text, and reads it from a file if necessary.
//
// The value `file://PATH` means the content of that file. Editors, spreadsheets and container tools
// add things that are not part of the text: a byte-order mark, a final newline, and quotes around
// the whole text. flag_text() removes these.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::cli {

// Returns the content of the file if `value` is `file://PATH`, and otherwise `value` itself. `name`
// is the flag's name without `--`. An error message begins with the flag.
[[nodiscard]] Result<std::string> flag_text(const std::string& name, const std::string& value);

// Removes a pair of quotes around the text. Returns the text unchanged if the same quote character
// also occurs inside it.
[[nodiscard]] std::string unquoted(std::string text);

// Converts `1` to `true` and `0` to `false`, as Mesos does. Returns any other text unchanged.
[[nodiscard]] std::string bool_text(const std::string& text);

// Returns the sorted paths of the files in a folder of settings, skipping hidden files and
// subfolders. An error message contains only the reason, not the folder's name.
[[nodiscard]] Result<std::vector<std::string>> setting_files(const std::string& folder);

}  // namespace meseta::cli
