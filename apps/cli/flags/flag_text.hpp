// flag_text() is the text that the value of a flag stands for.
//
// The value `file://PATH` stands for the content of that file. Editors, spreadsheets and container
// tools add things that do not belong to the text: a byte-order mark, the end of the last line, and
// quotes around the whole. They are removed here.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::cli {

// Errors begin with the name of the flag, which is given without `--`.
[[nodiscard]] Result<std::string> flag_text(const std::string& name, const std::string& value);

// The text without quotes around it. Unchanged if there are others between them.
[[nodiscard]] std::string unquoted(std::string text);

// `true` for `1` and `false` for `0`, as Mesos reads them. Other texts are unchanged.
[[nodiscard]] std::string bool_text(const std::string& text);

// The paths in a folder of settings, sorted, without hidden files and without folders. An error
// has only the reason.
[[nodiscard]] Result<std::vector<std::string>> setting_files(const std::string& folder);

}  // namespace meseta::cli
