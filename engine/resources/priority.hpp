// Priority is how important a task is. A task can be ended to make room for a higher one.
//
// A task or a shape has its own priority, or else that of its framework, or else that of its role.
// None counts as more than the highest priority of its role.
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
inline constexpr Priority kNoPriority = INT32_MIN;  // For records without room for an optional.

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

// A refusal begins with `field`.
[[nodiscard]] inline Result<void> validate_priority(const char* field,
                                                    std::optional<std::int64_t> priority) {
  if (!priority || (kPriorityMin <= *priority && *priority <= kPriorityMax)) return {};
  return refuse(std::string(field) + ": " + std::to_string(*priority) + "; expected " +
                std::to_string(kPriorityMin) + " to " + std::to_string(kPriorityMax));
}

}  // namespace meseta
