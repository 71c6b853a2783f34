#include "backends/linux/containers/containerizers/docker/keeper/streams.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>

namespace meseta::docker {

namespace {

constexpr std::size_t kHeadBytes = 8;

std::size_t size_in(std::string_view head) {
  std::size_t size = 0;
  for (const char byte : head.substr(4, 4)) size = size << 8U | static_cast<std::uint8_t>(byte);
  return size;
}

}  // namespace

void Streams::write_to(init::OutputWriter& file, std::string_view data) {
  const std::size_t rest = data.size() - file.write(data);
  if (rest == 0) return report_dropped();
  if (errno == ENOSPC || errno == EDQUOT) dropped_ += rest;
}

void Streams::report_dropped() {
  if (dropped_ == 0) return;
  const std::string line = "meseta-docker: " + std::to_string(dropped_) +
                           " bytes of output were lost: the disk was full\n";
  if (writers_.errors.write(line) == line.size()) dropped_ = 0;
}

void Streams::write(std::string_view part) {
  if (terminal_) return write_to(writers_.output, part);
  unread_.append(part);
  std::string_view left = unread_;
  while (left.size() >= kHeadBytes && left.size() - kHeadBytes >= size_in(left)) {
    const std::size_t size = size_in(left);
    write_to(left.front() == 2 ? writers_.errors : writers_.output, left.substr(kHeadBytes, size));
    left.remove_prefix(kHeadBytes + size);
  }
  unread_.erase(0, unread_.size() - left.size());
}

}  // namespace meseta::docker
