// Plain secrets are secret variables of a task that travel as ordinary ones, with a label that
// names each. Mesos and agents of 0.1.0 have no form for a secret variable that both understand.
// Neither shows the variables of tasks on its pages.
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

// Changes each variable that has the type SECRET and a `value`.
[[nodiscard]] Text with_plain_secrets(const Text& payload);

// Adds the labels that name the sensitive parts of a service's task. An agent stores no values of
// these, and nobody shows them.
void mark_sensitive_parts(const services::SensitiveParts& parts, mesos::v1::TaskInfo& task);
// Returns true if the task's command and that of its health check may contain a secret.
[[nodiscard]] bool has_secret_commands(const mesos::v1::TaskInfo& task);
// Returns true if the task has secret commands, and its health check runs one of them.
[[nodiscard]] bool has_secret_health_command(const mesos::v1::TaskInfo& task);
// Empties a command's program and arguments. Returns true if it had any.
bool erase_words(mesos::v1::CommandInfo& command);

[[nodiscard]] std::set<std::string> plain_secret_names(const mesos::v1::TaskInfo& task);
[[nodiscard]] std::set<std::string> plain_secret_names(const Text& payload);

}  // namespace meseta::api
