// ClusterSnapshot is a real cluster at one moment, in the same form for all systems.
//
//     readers --> snapshot --simplify_snapshot()--> --rename_snapshot()--> scenario_texts()
//
// Readers keep the names of their source, whatever bytes these have.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/resources/priority.hpp"
#include "model/scenario/scenario.hpp"
#include "placement/rules.hpp"

namespace meseta::planning {

// In thousandths. `mem` and `disk` are thousandths of a MiB.
struct SeenAmounts {
  std::int64_t cpus = 0;
  std::int64_t mem = 0;
  std::int64_t disk = 0;
  std::int64_t gpus = 0;
  std::map<std::string, std::int64_t> others = {};  // Further scalars, such as `example.com/fpga`.

  // Null unless the name is that of one of the first four.
  [[nodiscard]] std::int64_t* find(const std::string& name);
  // Adds an unknown name to `others`.
  [[nodiscard]] std::int64_t& operator[](const std::string& name);
  // What it has more than `other`, and 0 where it has less.
  [[nodiscard]] SeenAmounts above(const SeenAmounts& other) const;
  SeenAmounts& operator+=(const SeenAmounts& other);
  friend bool operator==(const SeenAmounts&, const SeenAmounts&) = default;
};

// Readers refuse larger amounts, so that sums cannot overflow.
inline constexpr std::int64_t kSeenMilliMax = 1'000'000'000'000;

// As `closed`, the only reason for which an agent is left out.
inline constexpr const char* kAgentsToCome = "do not exist yet";

struct SeenAgent {
  std::string id;  // Unique. Tasks refer to it.
  std::string name;
  SeenAmounts total;
  std::map<std::string, SeenAmounts> reserved;  // The parts of `total` for roles.
  std::string ports;                            // As in `[31000-32000]`, or empty.
  std::string gpu_model;
  std::map<std::string, std::string> attributes;
  std::vector<std::string> domain;  // The largest first.
  std::string closed;  // Why it takes no new tasks, such as `are drained`. It will be cordoned.
  placement::AgentTerms terms = {};
  std::string instance_type = {};  // Empty: that of a well-known label or attribute, if any.
  SeenAmounts used = {};           // By its own report. What its tasks lack of it becomes a task.
  std::optional<std::int64_t> price = {};                 // As AgentClass::price.
  std::multimap<std::string, std::int64_t> volumes = {};  // The sizes of those in use, by role.
  SeenAmounts capacity = {};  // With what the system keeps for itself. Can be 0.
  bool offered = false;       // It does not exist, and stands for a class of a price list.
};

// What has happened to a task of a history, as in TraceJob.
struct SeenPast {
  Duration submit;
  Duration duration;
  std::optional<Duration> wait;
  std::optional<Duration> estimate;
  std::optional<Duration> deadline;
  bool failed = false;
  JobAccounting accounting = {};
};

struct SeenTask {
  std::string name;
  std::string agent;  // The id of its agent. Empty: it waits.
  SeenAmounts needs;
  std::string gpu_model;  // Empty: any.
  std::uint32_t count = 1;
  std::optional<std::int64_t> seconds_left;
  std::optional<Priority> priority = {};  // Its own, or that of its framework.
  std::uint32_t rules = 0;                // From ClusterSnapshot::add_rules(). 0: its framework's.
  std::optional<bool> has_volume = {};    // Of its agent. Absent: the source does not say.
  std::optional<SeenPast> past = {};
};

struct SeenFramework {
  std::string name;
  std::string role;
  std::vector<SeenTask> tasks;
  std::uint32_t rules = 0;
};

// Thousandths, by the name of the resource. A limit of 0 differs from no limit.
struct SeenQuota {
  std::map<std::string, std::int64_t> guarantees;
  std::map<std::string, std::int64_t> limits;
  bool lend = false;
  std::optional<Priority> priority = {};
  std::optional<Priority> priority_max = {};

  [[nodiscard]] bool empty() const {
    return guarantees.empty() && limits.empty() && !priority && !priority_max;
  }
};

using Errs = ImportLoss::Errs;

// In which direction a loss can make an answer wrong, and what it concerns.
struct LossExtent {
  Errs errs = Errs::Either;
  std::uint64_t tasks = 0;
  std::uint64_t agents = 0;
};

// The answers for which a loss counts, as in ImportLoss.
struct LossScope {
  std::set<std::uint32_t> rules = {};  // From ClusterSnapshot::add_rules(), and not 0.
  std::set<std::string> roles = {};
  bool of_evictions = false;
};

// What a scenario cannot say about its source.
struct SeenLoss {
  std::uint64_t count = 0;
  std::string example;               // A name from the source, or empty.
  std::optional<LossExtent> extent;  // Absent: it makes no answer wrong.
  LossScope scope = {};
};

enum class SeenSystem : std::uint8_t { Unknown, Mesos, Kubernetes, Slurm };

struct ClusterSnapshot {
  SeenSystem system = SeenSystem::Unknown;
  std::vector<SeenAgent> agents;
  std::map<std::string, SeenFramework> frameworks;  // By a key that the reader chooses.
  std::map<std::string, std::int64_t> weights;      // Thousandths, by role.
  std::map<std::string, SeenQuota> quotas;          // By role.
  std::map<std::string, SeenLoss> losses;           // By their text.
  bool has_task_list = false;                       // A source lists tasks, perhaps none.
  bool has_role_list = false;
  bool replays = false;            // Its tasks are those of a history, and each has a past.
  std::optional<bool> preemption;  // Absent: no source says whether it is on.
  std::map<std::string, std::string> preemption_settings;  // By their field in a policy.
  // The first bad value. Readers continue with a harmless one, so that they need no branches.
  std::optional<Refusal> error;

  std::vector<placement::Rules> rules = {placement::Rules()};  // By SeenTask::rules.
  std::unordered_map<std::string, std::uint32_t> known_rules;  // For add_rules().
  std::vector<placement::Budget> budgets;
  std::string currency;
  std::string date;  // Of its data, as in `2025-03-14`. Empty: unknown.
  bool most_allocated = false;
  std::optional<SlurmPolicy> slurm;
  bool backfills = true;

  // Sets that differ only in their names get the same number. A name need not be valid or unique.
  [[nodiscard]] std::uint32_t add_rules(placement::Rules set);
  // Counts one more case that can make an answer wrong, and adds up the tasks and agents. `text`
  // has no names, as in `left out unreachable tasks`. All its cases have a scope, or none has.
  void lose(const std::string& text, const std::string& example = "", LossExtent extent = {},
            const LossScope& scope = {});
  // The same for what makes no answer wrong. It is a warning, and a comment in the scenario.
  void remark(const std::string& text, const std::string& example = "");
  void fail(std::string message);
};

// `left out pods that have ended: 3, such as 'job-1'`
[[nodiscard]] std::vector<std::string> loss_lines(const ClusterSnapshot& snapshot, bool examples);
[[nodiscard]] std::string system_name(SeenSystem system);

}  // namespace meseta::planning
