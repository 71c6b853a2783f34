// read_file() reads a small file into a string, such as a file in /proc or /sys.
#pragma once

#include <optional>
#include <string>

namespace meseta {

// Returns the whole content of the file, or nothing if the file cannot be opened.
[[nodiscard]] std::optional<std::string> read_file(const std::string& path);

}  // namespace meseta
