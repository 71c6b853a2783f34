// These functions pass the size of a terminal, in rows and columns, from an agent to a meseta-init
// process.
//
// This code is part of meseta-init, so it may use only the standard library.
#pragma once

#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdlib>
#include <optional>
#include <string>

namespace meseta {

// Formats a terminal size as ROWS,COLUMNS, such as `24,80`.
[[nodiscard]] inline std::string window_size_text(unsigned rows, unsigned columns) {
  return std::to_string(rows) + "," + std::to_string(columns);
}

[[nodiscard]] inline winsize parse_window_size(const std::string& text) {
  winsize size{};
  size.ws_row = static_cast<unsigned short>(std::atoi(text.c_str()));
  size.ws_col = static_cast<unsigned short>(std::atoi(text.c_str() + (text.find(',') + 1)));
  return size;
}

// Reads the next terminal size from `pipe`. At the end of the pipe, returns nothing and sets `pipe`
// to -1, which poll(2) ignores.
[[nodiscard]] inline std::optional<winsize> read_window_size(int& pipe) {
  winsize size{};
  if (read(pipe, &size, sizeof size) == sizeof size) return size;
  pipe = -1;
  return std::nullopt;
}

}  // namespace meseta
