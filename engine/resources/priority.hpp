// Priority says how important a task is. A task can be preempted to free resources for a task with
// a higher priority.
//
// A task or a shape has its own priority if it sets one, or else its framework's priority, or else
// its role's default priority. The result is capped at the highest priority that the role allows.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

using Priority = std::int32_t;

inline constexpr Priority kPriorityMax = 1'000'000'000;
inline constexpr Priority kPriorityMin = -kPriorityMax;
// The value that means "no priority", for records in which a std::optional would take too much
// space.
inline constexpr Priority kNoPriority = INT32_MIN;

struct RolePriorities {
  Priority usual = 0;
  Priority highest = 0;

  [[nodiscard]] Priority asked(std::optional<Priority> own,
                               std::optional<Priority> framework) const {
    return own.value_or(framework.value_or(usual));
  }
  [[nodiscard]] Priority effective(std::optional<Priority> own,
                                   std::optional<Priority> framework) const {
    return std::min(asked(own, framework), highest);
  }
};

// Returns an error if the priority is outside kPriorityMin to kPriorityMax. The error message
// begins with `field`.
[[nodiscard]] inline Result<void> validate_priority(const char* field,
                                                    std::optional<std::int64_t> priority) {
  if (!priority || (kPriorityMin <= *priority && *priority <= kPriorityMax)) return {};
  return refuse(std::string(field) + ": " + std::to_string(*priority) + "; expected " +
                std::to_string(kPriorityMin) + " to " + std::to_string(kPriorityMax));
}

}  // namespace meseta
