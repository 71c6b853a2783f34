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
    std::string name;  // Empty: the last part of the URI.
    bool executable = false;
    bool extract = true;  // Unpack the file if it is an archive.
    bool cached = false;  // A copy from the fetcher cache will do.
  };
  std::vector<std::string> argv;  // The program and its arguments. Never empty.
  std::string program;            // The file to run, if it is not the first of `argv`.
  // For the entrypoint of an image: the value, if there is one, and then all arguments.
  std::vector<std::string> words;
  bool shell = false;                    // The shell runs the value.
  bool by_image = false;                 // There is no value, so an image's own program runs.
  std::vector<std::string> environment;  // `NAME=value`, in the order given.
  std::vector<File> files;
  SecretVariables secrets;  // `environment` has none of these names.
  // Of the commands of the task's checks. They are resolved with the task's own.
  SecretVariables health_secrets;
  SecretVariables check_secrets;
  // The program and the arguments of the task's health check, if they may contain a secret.
  std::vector<std::string> secret_health_argv;
  bool is_secret = false;  // True if `argv` may contain a secret, so that a stored task lacks it.
};

[[nodiscard]] Command command_from(const mesos::v1::CommandInfo& wire);

// The command of the task. For a task that describes a process of an executor, the command of the
// executor. Returns nothing if there is none.
[[nodiscard]] std::optional<Command> command_of(const TaskInfo& task);

// The time that a custom executor asks for between SHUTDOWN and its end. Empty: it names none.
[[nodiscard]] std::optional<Duration> grace_of(const ExecutorInfo& executor);

// Name and source of the executor of a task, as Mesos shows them. A task with a command has no
// executor of its own, so these are generated as Mesos does.
struct ExecutorTitle {
  std::string name;
  std::string source;
};
[[nodiscard]] ExecutorTitle executor_title(const TaskInfo& task);

// The payload of a task that runs this line in the shell.
[[nodiscard]] Text shell_payload(const std::string& line);

}  // namespace meseta::api
