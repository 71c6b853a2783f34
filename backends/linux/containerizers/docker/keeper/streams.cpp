#include "backends/linux/containerizers/docker/keeper/streams.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdint>

namespace meseta::docker {

namespace {

constexpr std::size_t kHeadBytes = 8;

std::size_t size_in(std::string_view head) {
  std::size_t size = 0;
  for (const char byte : head.substr(4, 4)) size = size << 8U | static_cast<std::uint8_t>(byte);
  return size;
}

// If the disk is full, the output is lost.
void write_all(int file, std::string_view data) {
  while (!data.empty()) {
    const ssize_t size = ::write(file, data.data(), data.size());
    if (size <= 0) return;
    data.remove_prefix(static_cast<std::size_t>(size));
  }
}

}  // namespace

void Streams::write(std::string_view part) {
  if (terminal_) return write_all(STDOUT_FILENO, part);
  unread_.append(part);
  std::string_view left = unread_;
  while (left.size() >= kHeadBytes && left.size() - kHeadBytes >= size_in(left)) {
    const std::size_t size = size_in(left);
    write_all(left.front() == 2 ? STDERR_FILENO : STDOUT_FILENO, left.substr(kHeadBytes, size));
    left.remove_prefix(kHeadBytes + size);
  }
  unread_.erase(0, unread_.size() - left.size());
}

}  // namespace meseta::docker
