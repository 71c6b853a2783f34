// An early check is a health check that fails before any health check of the task has passed. Mesos
// sends no status update for such a failure during the grace period, so the agent reports the
// failure of a service instance to the scheduler in a framework message.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace meseta::api {

inline constexpr std::string_view kEarlyCheckFormat = "meseta check 1\n";

// Returns the data of the framework message that reports `failure`. The message's executor id is
// the id of the task.
[[nodiscard]] inline std::string write_early_check(const std::string& failure) {
  return std::string(kEarlyCheckFormat) + failure;
}

// Returns the failure that `data` reports if `data` is an early check message, and std::nullopt for
// any other message.
[[nodiscard]] inline std::optional<std::string> read_early_check(std::string_view data) {
  constexpr std::size_t kFailureSizeMax = 500;
  if (!data.starts_with(kEarlyCheckFormat)) return std::nullopt;
  return std::string(data.substr(kEarlyCheckFormat.size(), kFailureSizeMax));
}

}  // namespace meseta::api
