// Command is the program that a task or an executor runs, read from its payload.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/secret.hpp"
#include "engine/event/info.hpp"

namespace mesos::v1 {
class CommandInfo;
}

namespace meseta::api {

using SecretVariables = std::map<std::string, Secret>;

struct Command {
  // A file to fetch before the command starts.
  struct File {
    std::string uri;
    // The name of the fetched file. If empty, the last segment of the URI is used.
    std::string name;
    bool executable = false;
    bool extract = true;  // If true, the file is unpacked if it is an archive.
    bool cached = false;  // If true, a copy from the fetcher cache may be used.
  };
  std::vector<std::string> argv;  // The program and its arguments. Never empty.
  std::string program;            // The file to execute. Empty if that file is argv[0].
  // The arguments for an image's entrypoint: CommandInfo.value, if it is set, followed by all of
  // CommandInfo.arguments.
  std::vector<std::string> entrypoint_args;
  bool shell = false;  // True if a shell runs CommandInfo.value.
  bool uses_image_command =
      false;  // True if CommandInfo has no value, so that the image's own program runs.
  // The environment variables as `NAME=value`, in their original order.
  std::vector<std::string> environment;
  std::vector<File> files;
  // The environment variables whose values are secrets. They are not in `environment`.
  SecretVariables secrets;
  // The secret variables of the task's health check command and, in `check_secrets`, of its status
  // check command. They are resolved together with the task's own secrets.
  SecretVariables health_secrets;
  SecretVariables check_secrets;
  // The program and arguments of the task's health check, if they may contain a secret. Otherwise
  // empty.
  std::vector<std::string> secret_health_argv;
  // True if `argv` may contain a secret. The command is then left out when the task is stored.
  bool is_secret = false;
};

[[nodiscard]] Command command_from(const mesos::v1::CommandInfo& wire);

// Returns the task's command, or std::nullopt if it has none. If `task` describes an executor's
// process, returns the executor's command.
[[nodiscard]] std::optional<Command> command_of(const TaskInfo& task);

// Returns the grace period that a custom executor has requested between the SHUTDOWN event and
// being killed, or std::nullopt if it has requested none.
[[nodiscard]] std::optional<Duration> grace_of(const ExecutorInfo& executor);

// The name and source of a task's executor, as Mesos shows them. A command task has no executor of
// its own, so its values are generated in the same way as in Mesos.
struct ExecutorTitle {
  std::string name;
  std::string source;
};
[[nodiscard]] ExecutorTitle executor_title(const TaskInfo& task);

// Returns the payload for a task that runs `line` in a shell.
[[nodiscard]] Text shell_payload(const std::string& line);

}  // namespace meseta::api
