// A UsageRecord holds what the masters of a cluster have recorded about its agents and tasks. It is
// merged from the files that each leading master writes:
//
//     master A   [ file ][ file ]
//     master B                    gap  [ file ]
//
// Each file begins with all agents and running tasks, so it can be read on its own. A task that
// appears in several files appears only once in the record. docs/reference/usage.md describes the
// lines of the files. Times count from 1970.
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

// A list of scalar resources, each with its name and its amount in thousandths.
using UsageAmounts = std::vector<std::pair<std::string, std::int64_t>>;

struct UsageAgent {
  std::string id;
  std::string hostname;
  std::string domain;
  UsageAmounts resources;
  // The part of `resources` that is reserved for each role.
  std::map<std::string, UsageAmounts> reserved;
  std::map<std::string, std::string> attributes;
  Time start;
  // The time at which the agent was removed, or the end of the record if it was not removed.
  Time end;
  // The total time between `start` and `end` during which the agent was removed from the cluster.
  Duration removed_for;
};

struct UsageTask {
  enum class Fate : std::uint8_t { Runs, Finished, Failed, Unreachable, Gone, Ended, Unknown };

  std::string framework;  // The id of the task's framework.
  std::string id;
  std::string agent;
  std::string framework_name;
  std::string role;
  std::string principal;
  UsageAmounts resources;
  std::optional<Priority> priority;
  // The time since which the framework had been asking for resources for this task. Not set if it
  // is unknown.
  std::optional<Time> wanted_since;
  Time start;
  // True if the master learned of the task from an agent's report. An earlier master may have
  // launched the task.
  bool reported_by_agent = false;
  // True if the task has an executor. The executor's resources are not in the record.
  bool executor = false;
  // The time at which the task ended. If it still runs or its fate is unknown, the time at which it
  // was last seen.
  Time end;
  Fate fate = Fate::Runs;

  [[nodiscard]] bool end_is_unknown() const {
    return fate == Fate::Unknown || fate == Fate::Unreachable;
  }
};

// A period for which the starts and ends of tasks may be missing from the record.
struct UsageGap {
  Time from;
  Time to;
  std::uint64_t events = 0;  // The number of events that were lost, or 0 if it is unknown.
  std::string why;           // The cause of the gap: `queue`, `disk` or `unrecorded`.
};

struct UsageRecord {
  Time from;
  Time to;
  std::vector<UsageAgent> agents;
  std::vector<UsageTask> tasks;
  std::vector<UsageGap> gaps;  // The gaps in the record, sorted by their start time.
  // The number of tasks that frameworks were still asking for at the end of the record.
  std::uint64_t waiting = 0;
};

// The content of one usage file, before it is merged with other files.
struct UsageFile {
  struct End {
    // The id of the task's framework. This field and `task` are empty if the entry is the end of an
    // agent.
    std::string framework;
    std::string task;
    std::string agent;
    Time at;
    UsageTask::Fate fate = UsageTask::Fate::Ended;
    // The number of tasks that come before this entry in the file, or the number of agents if the
    // entry is the end of an agent.
    std::size_t position = 0;
  };

  std::string name;
  std::string cluster;
  // The time at which the file begins, followed by each time up to which the master marked the file
  // as complete.
  std::vector<Time> complete_marks;
  std::vector<UsageAgent> agents;
  std::vector<UsageTask> tasks;
  std::vector<End> agent_ends;
  std::vector<End> task_ends;
  std::vector<UsageGap> gaps;
  std::uint64_t waiting = 0;
};

// Returns the name for a usage file that begins at `begin`, such as
// `usage-20300131T220000.000000Z.jsonl`. The names sort in order of time.
[[nodiscard]] std::string usage_file_name(Time begin);
[[nodiscard]] bool is_usage_file_name(std::string_view name);
// Returns `paths`, with each folder replaced by the usage files in that folder. Fails if a folder
// has no usage files.
[[nodiscard]] Result<std::vector<std::string>> with_usage_files(std::vector<std::string> paths);

[[nodiscard]] bool is_usage_file(std::string_view bytes);
// Parses `bytes` and appends the files in it to `to`. `bytes` can hold several concatenated usage
// files. A truncated last line is ignored.
[[nodiscard]] Result<void> read_usage_files(std::string_view bytes, std::string_view name,
                                            std::vector<UsageFile>& to);
// Merges usage files into one record. There must be at least one file. The files can be in any
// order and can include copies of the same file.
[[nodiscard]] Result<UsageRecord> merge_usage_files(std::vector<UsageFile> files);

}  // namespace meseta
