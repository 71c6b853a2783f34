// TaskScript is what a simulated task does after its launch.
//
// The framework writes it to TaskInfo::payload and the launcher reads it. The engine carries it
// like a command. Its first byte is the outcome, from 1 to 5, which no command begins with. The
// duration in nanoseconds follows, least significant byte first, without zeros at the end. So a
// task of up to three days fits into a Text that allocates no memory. If the task lingers, 16 is
// added to the first byte.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/text.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct TaskScript {
  // An unhealthy task hangs, and fails its checks.
  enum class Outcome : std::uint8_t { Finish, Fail, Hang, LaunchFail, Unhealthy };

  Duration runs;  // 0 unless the outcome is Finish or Fail.
  Outcome outcome = Outcome::Finish;
  bool lingers = false;  // When it is killed, it runs on for its whole grace period.

  friend bool operator==(const TaskScript&, const TaskScript&) = default;
};

[[nodiscard]] Text encode(const TaskScript& script);

// No value if the payload is not a script.
[[nodiscard]] std::optional<TaskScript> decode_task_script(const Text& payload);

}  // namespace meseta
