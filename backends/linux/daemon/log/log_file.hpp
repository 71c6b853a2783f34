// The log file holds a copy of a process's log. Each EventLog that is created after the file was
// opened writes its lines to the file as well as to stderr.
//
// If the file is renamed or removed, the next line goes to a new file at the same path. So logs are
// rotated without a signal, and no line is lost.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// Opens the log file, and creates it if it is missing. Fails if `path` is a symbolic link.
[[nodiscard]] Result<void> open_log_file(const std::string& path);

[[nodiscard]] bool has_log_file();
// Returns the path of the log file, or an empty string if no log file is open.
[[nodiscard]] std::string log_file_path();

// Appends `line` to the log file. Any thread may call this. A line that cannot be written is
// dropped, but still appears on stderr.
void append_to_log_file(std::string_view line);

}  // namespace meseta
