// open_input() opens a file that a user has named, for reading.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cstddef>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// A new descriptor, or -1 with errno. It also works for a standard input that cannot be opened by
// its path: a socket, or a pipe of another user.
[[nodiscard]] inline int open_input(const std::string& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  return file < 0 && path == "/dev/stdin" ? ::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0) : file;
}

// Reads a file as DiskFiles does, but refuses one that has more than `bytes_max`.
[[nodiscard]] Result<std::string> read_input(const std::string& path, std::size_t bytes_max);

}  // namespace meseta
