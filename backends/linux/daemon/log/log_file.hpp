// The log file is a copy of a process's log. Each EventLog that is made after it was opened writes
// its lines there, too.
//
// If the file is renamed or removed, the next line goes to a new file at the same path. So logs are
// rotated without a signal, and no line is lost.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// Creates the file if it is missing. It does not follow a symbolic link.
[[nodiscard]] Result<void> open_log_file(const std::string& path);

[[nodiscard]] bool has_log_file();
// Empty if there is none.
[[nodiscard]] std::string log_file_path();

// Any thread can call it. A line that cannot be written is dropped: stderr still has it.
void append_to_log_file(std::string_view line);

}  // namespace meseta
