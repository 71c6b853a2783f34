#include "planning/run/stopwatch.hpp"

#include <sys/resource.h>

#include <fstream>
#include <string>

namespace meseta::planning {

std::uint64_t peak_rss_bytes() {
  // Prefer /proc, because getrusage() also counts the memory used before exec, such as the forked
  // copy of a large parent process.
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);) {
    constexpr std::string_view kKey = "VmHWM:";
    if (line.starts_with(kKey)) return std::stoull(line.substr(kKey.size())) * 1024;
  }
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<std::uint64_t>(usage.ru_maxrss) * 1024;
}

}  // namespace meseta::planning
