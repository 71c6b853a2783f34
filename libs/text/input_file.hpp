// open_input() opens a file that a user has named, for reading.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cstddef>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Returns a new file descriptor, or -1 with errno set. For `/dev/stdin`, this also works if
// standard input cannot be opened by its path, for example if it is a socket or another user's
// pipe.
[[nodiscard]] inline int open_input(const std::string& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  return file < 0 && path == "/dev/stdin" ? ::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0) : file;
}

// Reads a file as DiskFiles does, but returns an error if the file is larger than `bytes_max`.
[[nodiscard]] Result<std::string> read_input(const std::string& path, std::size_t bytes_max);

}  // namespace meseta
