// Plain secrets are secret environment variables of a task that are sent as ordinary variables,
// with a label that marks each one as secret. This is needed because no format for secret variables
// is understood by both Mesos and Meseta 0.1.0 agents. Neither of them shows a task's variables on
// its HTTP pages.
#pragma once

#include <set>
#include <string>

#include "engine/base/text.hpp"

namespace mesos::v1 {
class CommandInfo;
class TaskInfo;
}  // namespace mesos::v1

namespace meseta::services {
struct SensitiveParts;
}

namespace meseta::api {

// Returns `payload` with each variable that has the type SECRET and a `value` turned into a plain
// secret.
[[nodiscard]] Text with_plain_secrets(const Text& payload);

// Adds labels to a service's task that name its sensitive parts. Agents do not store the values of
// these parts, and no page or command shows them.
void mark_sensitive_parts(const services::SensitiveParts& parts, mesos::v1::TaskInfo& task);
// Returns true if the task is labeled to say that its command and its health check's command may
// contain a secret.
[[nodiscard]] bool has_secret_commands(const mesos::v1::TaskInfo& task);
// Returns true if the command of the task's health check may contain a secret. That is the case if
// has_secret_commands() is true and the health check has a command, unless that command only tells
// the agent to run the image's HEALTHCHECK (see image_check.hpp).
[[nodiscard]] bool has_secret_health_command(const mesos::v1::TaskInfo& task);
// Clears the program and the arguments of `command`. Returns true if there was anything to clear.
bool erase_command_line(mesos::v1::CommandInfo& command);

[[nodiscard]] std::set<std::string> plain_secret_names(const mesos::v1::TaskInfo& task);
[[nodiscard]] std::set<std::string> plain_secret_names(const Text& payload);

}  // namespace meseta::api
