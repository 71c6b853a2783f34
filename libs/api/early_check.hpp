// An early check is a health check that fails before the first one has passed. Mesos sends no
// update for it during the grace period, so the agent of an instance tells its scheduler in a
// message.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace meseta::api {

inline constexpr std::string_view kEarlyCheckFormat = "meseta check 1\n";

// Returns the data of the message, whose executor is the task.
[[nodiscard]] inline std::string write_early_check(const std::string& failure) {
  return std::string(kEarlyCheckFormat) + failure;
}

// Returns the failure in the message of an early check, or nothing for any other message.
[[nodiscard]] inline std::optional<std::string> read_early_check(std::string_view data) {
  constexpr std::size_t kFailureSizeMax = 500;
  if (!data.starts_with(kEarlyCheckFormat)) return std::nullopt;
  return std::string(data.substr(kEarlyCheckFormat.size(), kFailureSizeMax));
}

}  // namespace meseta::api
