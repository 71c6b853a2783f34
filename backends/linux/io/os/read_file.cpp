#include "backends/linux/io/os/read_file.hpp"

#include <fcntl.h>

#include <array>
#include <cerrno>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

// This function avoids iostreams, which cost more than the system calls do. That matters because
// collecting statistics reads thousands of files.
std::optional<std::string> read_file(const std::string& path) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (file.get() < 0) return std::nullopt;
  std::string text;
  std::array<char, 8'192> part;
  for (;;) {
    const ssize_t size = read(file.get(), part.data(), part.size());
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return text;
    text.append(part.data(), static_cast<std::size_t>(size));
  }
}

}  // namespace meseta
