// CustomExecutor is what CustomExecutors knows of one executor, a program that runs tasks for a
// framework.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/event/info.hpp"

namespace meseta {

// The name under which the launcher runs the process of an executor.
[[nodiscard]] Text process_name(const Text& executor);

// Reads the grace period that an executor asks for from its payload. Empty: it asks for none.
using ReadGrace = std::optional<Duration> (*)(const ExecutorInfo& executor);

struct CustomExecutor {
  struct Task {
    Ref<TaskInfo> info;
    bool given = false;      // The task was sent to the executor.
    bool silent = false;     // The executor has sent no update of it since.
    std::size_t untold = 0;  // Bytes of its updates that the framework has not acknowledged.
    std::optional<Duration> killed;  // The grace, if the task was killed.
    bool grace_named = false;        // A kill has named that grace, so the executor is told it.
  };
  struct Heard {
    Uuid uuid;  // The update's.
    bool durable = false;
  };
  enum class Phase : std::uint8_t { Absent, Starting, Running, Ending };

  FrameworkId framework;
  Ref<ExecutorInfo> info;
  Ref<FrameworkInfo> owner;
  std::uint64_t number = 0;  // The owner of its alarm.
  Phase phase = Phase::Absent;
  bool checkpoint = false;
  bool recovered = false;  // An earlier process ran it, and it has not registered since.
  bool overdue = false;    // It is ended because it did not register in time.
  SessionId session;       // Invalid while it is not connected.
  std::vector<Task> tasks;
  std::vector<Heard> heard;  // The latest updates.
  bool started = false;      // Its program has begun to run.
};

}  // namespace meseta
