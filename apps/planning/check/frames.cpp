#include "planning/check/frames.hpp"

#include <unistd.h>

#include <cerrno>

namespace meseta::planning {

namespace {

bool read_all(int file, char* to, std::size_t size) {
  while (size > 0) {
    const ssize_t got = read(file, to, size);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return false;
    to += got;
    size -= static_cast<std::size_t>(got);
  }
  return true;
}

}  // namespace

bool write_all(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t put = write(file, bytes.data(), bytes.size());
    if (put < 0 && errno == EINTR) continue;
    if (put <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(put));
  }
  return true;
}

std::optional<std::string> read_frame(int file) {
  std::uint32_t size = 0;
  if (!read_all(file, reinterpret_cast<char*>(&size), sizeof(size))) return std::nullopt;
  if (size > kFrameBytesMax) return std::nullopt;
  std::string payload(size, '\0');
  if (!read_all(file, payload.data(), size)) return std::nullopt;
  return payload;
}

std::optional<std::string_view> whole_frame(std::string_view bytes) {
  std::uint32_t size = 0;
  if (bytes.size() < sizeof(size)) return std::nullopt;
  std::memcpy(&size, bytes.data(), sizeof(size));
  if (bytes.size() < sizeof(size) + size) return std::nullopt;
  return bytes.substr(sizeof(size), size);
}

}  // namespace meseta::planning
