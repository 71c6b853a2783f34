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
  Command command;         // Of a command check.
  std::uint16_t port = 0;  // On the computer of the task. Of an HTTP or TCP check.
  bool ipv6 = false;
  std::string host;     // Address of the container. Empty: that of the computer itself, 127.0.0.1.
  std::string path;     // Of an HTTP check.
  bool secure = false;  // The check uses HTTPS.
  // Path of the network namespace from which to connect. Empty: that of the agent.
  std::string network;
};

// Returns nothing if the task has no such check, or an invalid one.
[[nodiscard]] std::optional<Check> check_of(const TaskInfo& task, CheckPurpose purpose);

}  // namespace meseta::api
