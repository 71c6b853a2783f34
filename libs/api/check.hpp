// Check is a health check or status check of a task, read from the payload of the task.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/command.hpp"
#include "engine/event/supervision.hpp"

namespace meseta::api {

struct Check {
  CheckKind kind = CheckKind::None;
  Command command;         // The command to run. Used only by command checks.
  std::uint16_t port = 0;  // The port that an HTTP or TCP check connects to, on the task's machine.
  bool ipv6 = false;
  // The container's IP address. If empty, the check connects to the machine itself, at 127.0.0.1.
  std::string host;
  std::string path;     // The URL path that an HTTP check requests.
  bool secure = false;  // True if the check uses HTTPS.
  // The path of the network namespace from which the check connects. If empty, the agent's network
  // namespace is used.
  std::string network;
};

// Returns the task's health check or status check, depending on `purpose`. Returns std::nullopt if
// that check is missing or invalid.
[[nodiscard]] std::optional<Check> check_of(const TaskInfo& task, CheckPurpose purpose);

}  // namespace meseta::api
