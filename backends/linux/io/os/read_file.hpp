// read_file() is for small files, such as those of /proc and /sys.
#pragma once

#include <optional>
#include <string>

namespace meseta {

// The whole text; none if the file cannot be opened.
[[nodiscard]] std::optional<std::string> read_file(const std::string& path);

}  // namespace meseta
