#include "backends/linux/containers/init/output.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "backends/linux/io/os/long_output.hpp"

namespace meseta::init {

namespace {

constexpr std::int64_t kFast = 100'000'000;  // Bytes a second. Hardly any task writes more.
constexpr int kSeldom = 3600;

}  // namespace

Output::Output(const char* sizes) {
  char* rest = nullptr;
  bytes_max_[0] = std::strtoll(sizes, &rest, 10);
  if (*rest == ',') bytes_max_[1] = std::strtoll(rest + 1, nullptr, 10);
}

int Output::pause() const {
  const std::int64_t least = std::min(bytes_max_[0], bytes_max_[1]);
  return least == 0 ? kSeldom : static_cast<int>(std::clamp<std::int64_t>(least / kFast, 1, 10));
}

void Output::shorten() const {
  for (const int file : {STDOUT_FILENO, STDERR_FILENO}) {
    const std::int64_t bytes_max = bytes_max_.at(static_cast<std::size_t>(file - STDOUT_FILENO));
    if (bytes_max > 0) meseta::shorten(file, bytes_max);
  }
}

}  // namespace meseta::init
