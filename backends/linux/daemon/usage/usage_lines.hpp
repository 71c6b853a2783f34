// A UsageEvent is the start or end of a task or an agent. It becomes one line in the usage record.
//
// It contains no objects of the engine, because references to those must stay in one thread, and
// events are written by another thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "model/traces/usage_record.hpp"

namespace meseta {

struct UsageEvent {
  std::shared_ptr<const UsageTask> task;  // Exactly one of `task` and `agent` is set.
  std::shared_ptr<const UsageAgent> agent;
  Time end;  // The time at which the task or agent ended. Zero if the event is its start.
  std::string_view state;  // The state in which the task ended. It must point to a string constant.
};

[[nodiscard]] std::string usage_head_line(const std::string& cluster, Time at);
[[nodiscard]] std::string usage_line(const UsageEvent& event);
[[nodiscard]] std::string usage_mark_line(Time at, std::uint64_t waiting);
// Returns the line that records a gap. All such lines have the same length, so that one can
// overwrite another. If `gap.why` is empty, the line is a placeholder that only reserves the space.
[[nodiscard]] std::string usage_gap_line(const UsageGap& gap);

}  // namespace meseta
