// The processes of this computer, as /proc shows them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

namespace meseta {

struct ProcessStat {
  char state = '\0';  // As in ps(1): a process with `Z` has ended.
  int parent = 0;
  int session = 0;
  // CPU time, including that of children that have ended.
  std::uint64_t user_ticks = 0;
  std::uint64_t system_ticks = 0;
  std::uint64_t threads = 0;
  std::uint64_t resident_pages = 0;
};

// Reads /proc/PID/stat. The name of a program can have any characters.
[[nodiscard]] std::optional<ProcessStat> parse_process_stat(std::string_view stat);

// All processes by their ids.
[[nodiscard]] std::map<int, ProcessStat> read_processes();

}  // namespace meseta
