#include "backends/linux/containers/init/output.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/io/os/long_output.hpp"

namespace meseta::init {

namespace {

// An output rate, in bytes per second, that hardly any task exceeds.
constexpr std::int64_t kPeakBytesPerSecond = 100'000'000;
// The seconds between two size checks if there is no limit.
constexpr int kUnlimitedPollSeconds = 3600;

}  // namespace

Output::Output(const char* sizes)
    : has_times_(std::string_view(sizes).ends_with(init_protocol::kWithTimes)) {
  char* rest = nullptr;
  bytes_max_[0] = std::strtoll(sizes, &rest, 10);
  if (*rest == ',') bytes_max_[1] = std::strtoll(rest + 1, nullptr, 10);
}

Output Output::without_times() const {
  Output plain = *this;
  plain.has_times_ = false;
  return plain;
}

OutputWriters Output::writers() const {
  if (!has_times_) return {};
  return {{STDOUT_FILENO, {.times = init_protocol::kOutputTimes}},
          {STDERR_FILENO, {.times = init_protocol::kErrorTimes}}};
}

int Output::poll_seconds() const {
  const std::int64_t least = std::min(bytes_max_[0], bytes_max_[1]);
  return least == 0
             ? kUnlimitedPollSeconds
             : static_cast<int>(std::clamp<std::int64_t>(least / kPeakBytesPerSecond, 1, 10));
}

void Output::shorten() const {
  for (const int file : {STDOUT_FILENO, STDERR_FILENO}) {
    const std::int64_t bytes_max = bytes_max_.at(static_cast<std::size_t>(file - STDOUT_FILENO));
    if (bytes_max <= 0) continue;
    meseta::trim_output(file, bytes_max);
    if (has_times_)
      meseta::trim_output(init_protocol::kOutputTimes + file - STDOUT_FILENO, bytes_max);
  }
}

}  // namespace meseta::init
