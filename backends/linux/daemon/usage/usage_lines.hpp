// UsageEvent is one line of a record of usage, before it becomes text.
//
// It has nothing of the engine's, whose references must stay in one thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "model/traces/usage_record.hpp"

namespace meseta {

struct UsageEvent {
  std::shared_ptr<const UsageTask> task;  // One of these two is null.
  std::shared_ptr<const UsageAgent> agent;
  Time end;                // Zero: it begins.
  std::string_view state;  // In which a task ends. A constant.
};

[[nodiscard]] std::string usage_head_line(const std::string& cluster, Time at);
[[nodiscard]] std::string usage_line(const UsageEvent& event);
[[nodiscard]] std::string usage_mark_line(Time at, std::uint64_t waiting);
// Always of the same length. Without `why` it only keeps the room.
[[nodiscard]] std::string usage_gap_line(const UsageGap& gap);

}  // namespace meseta
