// A window size is the rows and columns of a terminal, as an agent tells them to an init.
//
// Part of meseta-init: standard library only.
#pragma once

#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdlib>
#include <optional>
#include <string>

namespace meseta {

// `24,80`
[[nodiscard]] inline std::string window_size_text(unsigned rows, unsigned columns) {
  return std::to_string(rows) + "," + std::to_string(columns);
}

[[nodiscard]] inline winsize parse_window_size(const std::string& text) {
  winsize size{};
  size.ws_row = static_cast<unsigned short>(std::atoi(text.c_str()));
  size.ws_col = static_cast<unsigned short>(std::atoi(text.c_str() + (text.find(',') + 1)));
  return size;
}

// The next one from a pipe. At its end `pipe` becomes -1, which poll(2) ignores.
[[nodiscard]] inline std::optional<winsize> read_window_size(int& pipe) {
  winsize size{};
  if (read(pipe, &size, sizeof size) == sizeof size) return size;
  pipe = -1;
  return std::nullopt;
}

}  // namespace meseta
