// UsageRecord is what the masters of a cluster have recorded of its agents and tasks.
//
//     master A   [ file ][ file ]
//     master B                    gap  [ file ]
//
// Each file begins with all agents and running tasks, so it can be read alone. A task that several
// files have is one task here. docs/reference/usage.md describes the lines. Times count from 1970.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/priority.hpp"

namespace meseta {

inline constexpr std::string_view kUsageFormat = "meseta-usage";
inline constexpr std::uint32_t kUsageVersion = 1;

// Thousandths, by the name of a scalar resource.
using UsageAmounts = std::vector<std::pair<std::string, std::int64_t>>;

struct UsageAgent {
  std::string id;
  std::string hostname;
  std::string domain;
  UsageAmounts resources;
  std::map<std::string, UsageAmounts> reserved;  // Parts of them, by role.
  std::map<std::string, std::string> attributes;
  Time start;
  Time end;       // Of the record, if it has stayed.
  Duration away;  // Between these, it was removed for so long.
};

struct UsageTask {
  enum class Fate : std::uint8_t { Runs, Finished, Failed, Unreachable, Gone, Ended, Unknown };

  std::string framework;  // Its id.
  std::string id;
  std::string agent;
  std::string framework_name;
  std::string role;
  std::string principal;
  UsageAmounts resources;
  std::optional<Priority> priority;
  std::optional<Time> wanted;  // Since when its framework has asked for it. Absent: unknown.
  Time start;
  bool found = false;     // An agent has reported it. Another master may have launched it.
  bool executor = false;  // It has one, whose resources are not in the record.
  Time end;               // If it runs or its fate is unknown: when it was last seen.
  Fate fate = Fate::Runs;

  [[nodiscard]] bool end_is_unknown() const {
    return fate == Fate::Unknown || fate == Fate::Unreachable;
  }
};

// A time of which starts and ends can be missing.
struct UsageGap {
  Time from;
  Time to;
  std::uint64_t events = 0;  // That are lost. 0: unknown.
  std::string why;           // `queue`, `disk` or `unrecorded`.
};

struct UsageRecord {
  Time from;
  Time to;
  std::vector<UsageAgent> agents;
  std::vector<UsageTask> tasks;
  std::vector<UsageGap> gaps;  // In order.
  std::uint64_t waiting = 0;   // Tasks that frameworks have asked for at the end.
};

// One file as it was read.
struct UsageFile {
  struct End {
    std::string framework;  // Empty, like `task`: the agent has ended.
    std::string task;
    std::string agent;
    Time at;
    UsageTask::Fate fate = UsageTask::Fate::Ended;
    std::size_t follows = 0;  // So many tasks, or agents, are before it in the file.
  };

  std::string name;
  std::string cluster;
  std::vector<Time> marks;  // Its beginning, then the times up to which it was complete.
  std::vector<UsageAgent> agents;
  std::vector<UsageTask> tasks;
  std::vector<End> agent_ends;
  std::vector<End> task_ends;
  std::vector<UsageGap> gaps;
  std::uint64_t waiting = 0;
};

// As in `usage-20300131T220000.000000Z.jsonl`. The names sort by time.
[[nodiscard]] std::string usage_file_name(Time begin);
[[nodiscard]] bool is_usage_file_name(std::string_view name);
// The paths, with the files of a record in place of each folder.
[[nodiscard]] Result<std::vector<std::string>> with_usage_files(std::vector<std::string> paths);

[[nodiscard]] bool is_usage_file(std::string_view bytes);
// `bytes` can be several files, one after the other. A last line that is cut off is ignored.
[[nodiscard]] Result<void> read_usage_files(std::string_view bytes, std::string_view name,
                                            std::vector<UsageFile>& to);
// At least one file, in any order, also with copies.
[[nodiscard]] Result<UsageRecord> merge_usage_files(std::vector<UsageFile> files);

}  // namespace meseta
