// ExternalSpec is what a scenario says about external frameworks: programs that reach the simulated
// cluster through the real APIs. They are not deterministic, so no history has it.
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

// What a simulated custom executor sends when a task reaches the state.
struct ExecutorSends {
  TaskState state = TaskState::Running;
  std::vector<std::pair<std::string, std::string>> labels;
  std::string data;
  std::string message;
  std::string framework_message;

  friend bool operator==(const ExecutorSends&, const ExecutorSends&) = default;
};

// How the tasks behave that match all of its patterns. The first such rule decides.
struct TaskRule {
  // Regular expressions, each for the whole text. Empty: any.
  std::string name;
  std::string label;  // One of the labels, as KEY=VALUE.
  std::string command;

  std::optional<Distribution> start;     // From the launch until it runs.
  std::optional<Distribution> duration;  // Without: until it is killed.
  std::uint32_t failures_per_million = 0;
  std::uint32_t unhealthy_per_million = 0;
  Distribution unhealthy_after;
  std::vector<ExecutorSends> sends;  // At most one for each state.

  friend bool operator==(const TaskRule&, const TaskRule&) = default;
};

// The moment at which a fault begins, by what the framework does or is told.
struct FaultTrigger {
  enum class On : std::uint8_t {
    Time,  // `delay` after the start.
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
  std::uint32_t number = 1;  // 1: the first of its kind.
  Duration delay;            // In simulated time.

  friend bool operator==(const FaultTrigger&, const FaultTrigger&) = default;
};

struct ExternalFault {
  enum class Kind : std::uint8_t {
    OfCluster,  // See `cluster`.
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
  std::optional<Duration> heal;  // In simulated time.
  FaultSpec cluster;             // Its `at` and `heal` are not used.
  bool of_its_agent = false;     // `cluster` hits the agent of the framework's latest task.

  friend bool operator==(const ExternalFault&, const ExternalFault&) = default;
};

struct ExternalSpec {
  std::vector<TaskRule> tasks;
  std::vector<ExternalFault> faults;
  bool real_addresses =
      false;  // Masters have their own ports, and agents their addresses as names.
  bool real_executors = false;
  std::uint32_t wants = 0;  // The number of tasks that should run at all times. 0: not known.

  friend bool operator==(const ExternalSpec&, const ExternalSpec&) = default;
};

}  // namespace meseta
