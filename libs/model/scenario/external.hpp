// ExternalSpec holds a scenario's settings for external frameworks, which are programs that connect
// to the simulated cluster through the real APIs. Such programs are not deterministic, so these
// settings are not stored in histories.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/event/task_state.hpp"
#include "model/scenario/fault.hpp"
#include "model/workload/distribution.hpp"

namespace meseta {

// The data that a simulated custom executor sends when one of its tasks reaches `state`.
struct ExecutorSends {
  TaskState state = TaskState::Running;
  std::vector<std::pair<std::string, std::string>> labels;
  std::string data;
  std::string message;
  std::string framework_message;

  friend bool operator==(const ExecutorSends&, const ExecutorSends&) = default;
};

// TaskRule defines the simulated behavior of the tasks that match all of the rule's patterns. If
// several rules match a task, the first one applies.
struct TaskRule {
  // `name`, `label` and `command` are regular expressions that must match the whole text. An empty
  // pattern matches every task.
  std::string name;
  std::string label;  // Must match one of the task's labels, written as KEY=VALUE.
  std::string command;

  std::optional<Distribution> start;  // The time from the task's launch until the task runs.
  // How long the task runs. If unset, it runs until it is killed.
  std::optional<Distribution> duration;
  std::uint32_t failures_per_million = 0;
  std::uint32_t unhealthy_per_million = 0;
  Distribution unhealthy_after;
  // What the task's executor sends, with at most one entry for each task state.
  std::vector<ExecutorSends> sends;

  friend bool operator==(const TaskRule&, const TaskRule&) = default;
};

// FaultTrigger defines when a fault begins: at a fixed time, or after a call that the framework
// makes or an event that it receives.
struct FaultTrigger {
  enum class On : std::uint8_t {
    Time,  // The fault begins `delay` after the start of the run.
    Subscribe,
    Accept,
    Decline,
    Acknowledge,
    Kill,
    Reconcile,
    Revive,
    Suppress,
    Offers,
    Update,
  };

  On on = On::Time;
  // Which occurrence of the call or event triggers the fault, counted from 1.
  std::uint32_t number = 1;
  Duration delay;  // The simulated time from the trigger until the fault begins.

  friend bool operator==(const FaultTrigger&, const FaultTrigger&) = default;
};

struct ExternalFault {
  enum class Kind : std::uint8_t {
    OfCluster,  // An ordinary fault of the cluster, which the field `cluster` describes.
    LoseCall,
    LoseAnswer,
    BreakStream,
    SilenceStream,
    RepeatUpdate,
    RescindOffer,
    NewLeader,
    KillFramework,
    Redirect,
    RefuseLaunch,
  };

  Kind kind = Kind::OfCluster;
  FaultTrigger trigger;
  std::optional<Duration> heal;  // How long the fault lasts, in simulated time.
  // The fault to inject for Kind::OfCluster. Its fields `at` and `heal` are ignored.
  FaultSpec cluster;
  // If true, the fault in `cluster` targets the agent of the framework's most recent task.
  bool targets_framework_agent = false;

  friend bool operator==(const ExternalFault&, const ExternalFault&) = default;
};

struct ExternalSpec {
  std::vector<TaskRule> tasks;
  std::vector<ExternalFault> faults;
  // If true, each master has its own port, and agents without given names use their addresses as
  // hostnames.
  bool real_addresses = false;
  bool real_executors = false;
  // The number of tasks that should be running at all times, or 0 if it is unknown.
  std::uint32_t wanted_tasks = 0;

  friend bool operator==(const ExternalSpec&, const ExternalSpec&) = default;
};

}  // namespace meseta
