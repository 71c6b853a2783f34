// These functions read information about the processes of this machine from /proc.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

namespace meseta {

struct ProcessStat {
  char state = '\0';  // The process state, as in ps(1). `Z` means that the process has exited.
  int parent = 0;
  int session = 0;
  // The CPU time in user mode and in kernel mode, in clock ticks, including the time of children
  // that have exited.
  std::uint64_t user_ticks = 0;
  std::uint64_t system_ticks = 0;
  std::uint64_t threads = 0;
  std::uint64_t resident_pages = 0;
};

// Parses the content of /proc/PID/stat. The program name in it may contain any characters.
[[nodiscard]] std::optional<ProcessStat> parse_process_stat(std::string_view stat);

// Returns all processes, keyed by process id.
[[nodiscard]] std::map<int, ProcessStat> read_processes();

}  // namespace meseta
