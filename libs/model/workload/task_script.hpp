// TaskScript describes what a simulated task does after it is launched.
//
// The framework encodes the script in TaskInfo::payload, and the launcher decodes it. The engine
// passes it on like a command. The first byte is the outcome, from 1 to 5, plus 16 if `lingers` is
// set. No real command begins with such a byte. The duration in nanoseconds follows, least
// significant byte first and without trailing zero bytes. The script of a task that runs for up to
// three days therefore fits into a Text without allocating memory.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/text.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct TaskScript {
  // How the task ends. An Unhealthy task never ends by itself, and fails its health checks.
  enum class Outcome : std::uint8_t { Finish, Fail, Hang, LaunchFail, Unhealthy };

  Duration runs;  // How long the task runs. It is 0 unless the outcome is Finish or Fail.
  Outcome outcome = Outcome::Finish;
  bool lingers = false;  // If true, a killed task keeps running for its whole grace period.

  friend bool operator==(const TaskScript&, const TaskScript&) = default;
};

[[nodiscard]] Text encode(const TaskScript& script);

// Decodes the result of encode(). Returns nullopt if the payload is not a valid script.
[[nodiscard]] std::optional<TaskScript> decode_task_script(const Text& payload);

}  // namespace meseta
