// CustomExecutor is the state that CustomExecutors keeps for one executor. An executor is a
// framework's own program that runs the framework's tasks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/event/info.hpp"

namespace meseta {

// Returns the name under which the launcher runs the executor's process. No task can have this
// name.
[[nodiscard]] Text process_name(const Text& executor);

// A function that reads the shutdown grace period from an executor's payload. It returns nullopt if
// the executor does not request one.
using ReadGrace = std::optional<Duration> (*)(const ExecutorInfo& executor);

struct CustomExecutor {
  struct Task {
    Ref<TaskInfo> info;
    bool given = false;  // True if the task has been sent to the executor.
    // True if the task has been sent to the executor, and the executor has not sent any update for
    // it yet.
    bool silent = false;
    // The size in bytes of the task's updates that the framework has not acknowledged yet.
    std::size_t untold = 0;
    // The grace period of the kill, or nullopt if the task has not been killed.
    std::optional<Duration> killed;
    // True if a kill request specified the grace period explicitly. Only then is the period passed
    // on to the executor.
    bool has_explicit_grace = false;
  };
  struct Heard {
    Uuid uuid;  // The uuid that the executor gave the update.
    bool durable = false;
  };
  enum class Phase : std::uint8_t { Absent, Starting, Running, Ending };

  FrameworkId framework;
  Ref<ExecutorInfo> info;
  Ref<FrameworkInfo> owner;
  // A unique number for this executor, which is used as the owner of its alarm.
  std::uint64_t number = 0;
  Phase phase = Phase::Absent;
  bool checkpoint = false;
  // True if an earlier agent process started the executor, and the executor has not reregistered
  // yet.
  bool recovered = false;
  // True if the executor is being killed because it did not register in time.
  bool overdue = false;
  // The session with the executor. It is invalid while the executor is not connected.
  SessionId session;
  std::vector<Task> tasks;
  // The most recent updates received from the executor, which are kept to detect duplicates.
  std::vector<Heard> heard;
  bool started = false;  // True if the launcher has reported that the executor's program started.
};

}  // namespace meseta
