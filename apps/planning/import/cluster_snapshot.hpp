// ClusterSnapshot describes a real cluster at one moment, in a form that is common to Mesos,
// Kubernetes and Slurm.
//
//     readers --> snapshot --simplify_snapshot()--> --rename_snapshot()--> scenario_texts()
//
// The readers store names exactly as their source has them, so a name can contain any bytes.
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

// Amounts of resources, in thousandths. `mem` and `disk` are in thousandths of a MiB.
struct SnapshotAmounts {
  std::int64_t cpus = 0;
  std::int64_t mem = 0;
  std::int64_t disk = 0;
  std::int64_t gpus = 0;
  // All other scalar resources, such as `example.com/fpga`.
  std::map<std::string, std::int64_t> others = {};

  // Returns a pointer to the field `cpus`, `mem`, `disk` or `gpus`. Returns null for any other
  // name.
  [[nodiscard]] std::int64_t* find(const std::string& name);
  // Returns the amount of the resource `name`. An unknown name is added to `others`.
  [[nodiscard]] std::int64_t& operator[](const std::string& name);
  // Returns these amounts minus `other`, with 0 for each resource of which `other` has more.
  [[nodiscard]] SnapshotAmounts excess_over(const SnapshotAmounts& other) const;
  SnapshotAmounts& operator+=(const SnapshotAmounts& other);
  friend bool operator==(const SnapshotAmounts&, const SnapshotAmounts&) = default;
};

// The largest amount that the readers accept. The bound keeps sums from overflowing.
inline constexpr std::int64_t kSnapshotMilliMax = 1'000'000'000'000;

// The value of SnapshotAgent::closed_reason for an agent that is only planned. It is the only value
// for which the agent is left out of the scenario instead of being cordoned.
inline constexpr const char* kPlannedAgents = "do not exist yet";

struct SnapshotAgent {
  std::string id;  // A unique id, by which tasks refer to the agent.
  std::string name;
  SnapshotAmounts total;
  // The parts of `total` that are reserved, keyed by role.
  std::map<std::string, SnapshotAmounts> reserved;
  std::string ports;  // The agent's port ranges, such as `[31000-32000]`, or empty if it has none.
  std::string gpu_model;
  std::map<std::string, std::string> attributes;
  // The agent's failure domains, from the largest to the smallest.
  std::vector<std::string> domain;
  // The reason why the agent takes no new tasks, such as `are drained`, or empty if it takes them.
  // An agent with a reason is cordoned in the scenario.
  std::string closed_reason;
  placement::AgentProperties terms = {};
  // The machine's instance type. If it is empty, the type is taken from a well-known label or
  // attribute, if the agent has one.
  std::string instance_type = {};
  // The resources in use, as the agent itself reports them. Any part that the known tasks do not
  // account for becomes an extra task.
  SnapshotAmounts used = {};
  // The monthly price in millionths of the currency, as in AgentClass::price.
  std::optional<std::int64_t> price = {};
  // The sizes of the agent's persistent volumes that are in use, keyed by role.
  std::multimap<std::string, std::int64_t> volumes = {};
  // The machine's full size, including what the system reserves for itself. It is 0 if unknown.
  SnapshotAmounts capacity = {};
  // True if this is not a real agent, but represents a machine type that a price list offers.
  bool offered = false;
};

// The recorded timing and outcome of a past task. The fields have the same meaning as in TraceJob.
struct PastRun {
  Duration submit;
  Duration duration;
  std::optional<Duration> wait;
  std::optional<Duration> estimate;
  std::optional<Duration> deadline;
  bool failed = false;
  JobAccounting accounting = {};
};

struct SnapshotTask {
  std::string name;
  std::string agent;  // The id of the agent that runs the task, or empty if the task is waiting.
  SnapshotAmounts needs;
  std::string gpu_model;  // The GPU model that the task requires, or empty if any model will do.
  std::uint32_t count = 1;
  std::optional<std::int64_t> seconds_left;
  // The task's own priority, or else its framework's priority.
  std::optional<Priority> priority = {};
  // The task's placement rules, as a number from ClusterSnapshot::add_rules(). 0 means that the
  // framework's rules apply.
  std::uint32_t rules = 0;
  // True if the task uses a persistent volume on its agent. It is nullopt if the source does not
  // say.
  std::optional<bool> has_volume = {};
  std::optional<PastRun> past = {};
};

struct SnapshotFramework {
  std::string name;
  std::string role;
  std::vector<SnapshotTask> tasks;
  std::uint32_t rules = 0;
};

// A role's quota. The amounts are in thousandths, keyed by resource name. A limit of 0 is not the
// same as having no limit.
struct SnapshotQuota {
  std::map<std::string, std::int64_t> guarantees;
  std::map<std::string, std::int64_t> limits;
  bool lend = false;
  std::optional<Priority> priority = {};
  std::optional<Priority> priority_max = {};

  [[nodiscard]] bool empty() const {
    return guarantees.empty() && limits.empty() && !priority && !priority_max;
  }
};

using Errs = ImportLoss::ErrorDirection;

// A loss is a property of the real cluster that the import cannot represent. LossExtent says in
// which direction a loss can make an answer wrong, and how many tasks and agents it affects.
struct LossExtent {
  Errs errs = Errs::Either;
  std::uint64_t tasks = 0;
  std::uint64_t agents = 0;
};

// Restricts the answers for which a loss matters. The fields have the same meaning as in
// ImportLoss.
struct LossScope {
  std::set<std::uint32_t> rules = {};  // Numbers from ClusterSnapshot::add_rules(), other than 0.
  std::set<std::string> roles = {};
  bool of_evictions = false;
};

// A property of the real cluster that a scenario cannot represent.
struct SnapshotLoss {
  std::uint64_t count = 0;
  std::string example;  // The name of one affected object in the source, or empty.
  // How the loss can make answers wrong. It is nullopt for a remark, which makes no answer wrong.
  std::optional<LossExtent> extent;
  LossScope scope = {};
};

enum class SourceSystem : std::uint8_t { Unknown, Mesos, Kubernetes, Slurm };

struct ClusterSnapshot {
  SourceSystem system = SourceSystem::Unknown;
  std::vector<SnapshotAgent> agents;
  // The frameworks, under keys that each reader chooses itself.
  std::map<std::string, SnapshotFramework> frameworks;
  std::map<std::string, std::int64_t> weights;  // Each role's weight, in thousandths.
  std::map<std::string, SnapshotQuota> quotas;  // Each role's quota.
  std::map<std::string, SnapshotLoss> losses;   // The losses, keyed by their description.
  bool has_task_list = false;  // True if a source has a list of tasks, even an empty list.
  bool has_role_list = false;
  // True if the tasks come from a job history. Every task then has `past` set.
  bool replays = false;
  // Whether the cluster has preemption enabled. It is nullopt if no source says so.
  std::optional<bool> preemption;
  // The preemption settings, keyed by their field name in a scenario's policy.
  std::map<std::string, std::string> preemption_settings;
  // The error for the first invalid value. Readers continue with a harmless substitute value, so
  // that they need no error checks of their own.
  std::optional<Refusal> error;

  // The sets of placement rules, indexed by SnapshotTask::rules.
  std::vector<placement::Rules> rules = {placement::Rules()};
  // Maps each encoded set of rules to its index, so that add_rules() can find duplicates.
  std::unordered_map<std::string, std::uint32_t> known_rules;
  std::vector<placement::Budget> budgets;
  std::string currency;
  // The date of the source's data, such as `2025-03-14`, or empty if it is unknown.
  std::string date;
  bool most_allocated = false;
  std::optional<SlurmPolicy> slurm;
  bool backfills = true;

  // Adds a set of placement rules, and returns its index in `rules`. Sets that differ only in their
  // names get the same index. The name does not have to be valid or unique.
  [[nodiscard]] std::uint32_t add_rules(placement::Rules set);
  // Records one more occurrence of a loss that can make an answer wrong, and adds its tasks and
  // agents to the loss's totals. `text` must contain no names, as in `left out unreachable tasks`.
  // Either all calls with the same `text` pass a scope, or none does.
  void add_loss(const std::string& text, const std::string& example = "", LossExtent extent = {},
                const LossScope& scope = {});
  // Records one more occurrence of a difference that makes no answer wrong. It becomes a warning,
  // and a comment in the scenario.
  void add_remark(const std::string& text, const std::string& example = "");
  void fail(std::string message);
};

// Returns one line for each loss, such as `left out pods that have ended: 3, such as 'job-1'`. The
// example is included only if `examples` is true.
[[nodiscard]] std::vector<std::string> loss_lines(const ClusterSnapshot& snapshot, bool examples);
[[nodiscard]] std::string system_name(SourceSystem system);

}  // namespace meseta::planning
