#include "backends/linux/io/os/processes.hpp"

#include <array>
#include <charconv>
#include <filesystem>
#include <string>
#include <system_error>

#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

std::optional<ProcessStat> parse_process_stat(std::string_view stat) {
  // The range of fields to parse, numbered as in proc(5). Field 3 is the first field after the
  // name.
  constexpr std::size_t kFirst = 3;
  constexpr std::size_t kLast = 24;
  const std::size_t name_end = stat.rfind(") ");
  if (name_end == std::string_view::npos) return std::nullopt;
  stat.remove_prefix(name_end + 2);
  const char state = stat.empty() ? '\0' : stat.front();
  std::array<std::uint64_t, kLast + 1> fields{};
  for (std::size_t i = kFirst; i <= kLast; ++i) {
    const std::size_t end = stat.find(' ');
    if (end == std::string_view::npos) return std::nullopt;
    // A field that holds a letter or a negative number stays 0.
    std::from_chars(stat.data(), stat.data() + end, fields[i]);
    stat.remove_prefix(end + 1);
  }
  return ProcessStat{.state = state,
                     .parent = static_cast<int>(fields[4]),
                     .session = static_cast<int>(fields[6]),
                     .user_ticks = fields[14] + fields[16],
                     .system_ticks = fields[15] + fields[17],
                     .threads = fields[20],
                     .resident_pages = fields[24]};
}

std::map<int, ProcessStat> read_processes() {
  std::map<int, ProcessStat> all;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", error)) {
    const std::string name = entry.path().filename();
    int pid = 0;
    const auto end = std::from_chars(name.data(), name.data() + name.size(), pid);
    if (end.ec != std::errc() || *end.ptr != '\0') continue;
    const auto process = parse_process_stat(read_file(entry.path() / "stat").value_or(""));
    // If the file cannot be parsed, the process has exited in the meantime.
    if (process) all.emplace(pid, *process);
  }
  return all;
}

}  // namespace meseta
