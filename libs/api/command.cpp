#include "api/command.hpp"

#include <algorithm>

#include "api/plain_secrets.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

// The longest grace period that an executor can request. The flag --executor-shutdown-grace-period
// has the same limit.
constexpr Duration kGraceMax = days(1);

// Returns the command in `payload`, or std::nullopt if there is none. `Info` is the payload's type:
// TaskInfo or ExecutorInfo.
template <class Info>
std::optional<mesos::v1::CommandInfo> command_in(const Text& payload) {
  Info info;
  if (!info.ParsePartialFromString(payload.str()) || !info.has_command()) return std::nullopt;
  return std::move(*info.mutable_command());
}

// Abbreviates a command as Mesos does, such as `sh -c 'sleep 1000'` or `[sleep, 1000]`.
std::string short_text(const mesos::v1::CommandInfo& command) {
  constexpr std::size_t kLineMax = 15;
  std::string line = command.value();
  if (!command.shell()) {
    for (const std::string& argument : command.arguments()) line += ", " + argument;
  }
  if (line.size() > kLineMax) line = line.substr(0, kLineMax - 3) + "...";
  return command.shell() ? "sh -c '" + line + "'" : "[" + line + "]";
}

// Returns the environment variables of `command` whose values are secrets. If several variables
// have the same name, the last one wins.
SecretVariables secrets_in(const mesos::v1::CommandInfo& command) {
  SecretVariables secrets;
  for (const auto& variable : command.environment().variables()) {
    Secret secret = variable.has_secret() ? secret_from(variable.secret()) : Secret();
    if (secret.kind != Secret::Kind::None) {
      if (!variable.value().empty()) secret.kind = Secret::Kind::Invalid;
    } else if (variable.type() != mesos::v1::Environment::Variable::SECRET) {
      secrets.erase(variable.name());
      continue;
    } else if (variable.has_value()) {
      secret = {.kind = Secret::Kind::Value, .value = variable.value()};
    }
    secrets[variable.name()] = std::move(secret);
  }
  return secrets;
}

}  // namespace

std::optional<Command> command_of(const TaskInfo& task) {
  if (!task.command) {
    const auto known = command_in<mesos::v1::ExecutorInfo>(task.payload);
    return known ? std::optional(command_from(*known)) : std::nullopt;
  }
  mesos::v1::TaskInfo info;
  if (!info.ParsePartialFromString(task.payload.str()) || !info.has_command()) return std::nullopt;
  Command command = command_from(info.command());
  command.health_secrets = secrets_in(info.health_check().command());
  command.check_secrets = secrets_in(info.check().command().command());
  command.is_secret = has_secret_commands(info);
  if (has_secret_health_command(info))
    command.secret_health_argv = command_from(info.health_check().command()).argv;
  return command;
}

Command command_from(const mesos::v1::CommandInfo& from) {
  Command command;
  if (from.shell()) {
    command.argv = {"/bin/sh", "-c", from.value()};
  } else {
    // As in execvp(3), `value` is the program to execute, and the first argument is only the name
    // that the program sees as argv[0].
    command.argv.assign(from.arguments().begin(), from.arguments().end());
    if (command.argv.empty()) command.argv = {from.value()};
    if (command.argv.front() != from.value()) command.program = from.value();
  }
  command.shell = from.shell();
  command.uses_image_command = !from.shell() && from.value().empty();
  if (!from.value().empty()) command.entrypoint_args.push_back(from.value());
  command.entrypoint_args.insert(command.entrypoint_args.end(), from.arguments().begin(),
                                 from.arguments().end());
  command.secrets = secrets_in(from);
  for (const auto& variable : from.environment().variables()) {
    if (variable.has_value() && !command.secrets.contains(variable.name()))
      command.environment.push_back(variable.name() + "=" + variable.value());
  }
  for (const auto& uri : from.uris()) {
    command.files.push_back({.uri = uri.value(),
                             .name = uri.output_file(),
                             .executable = uri.executable(),
                             .extract = uri.extract(),
                             .cached = uri.cache()});
  }
  return command;
}

std::optional<Duration> grace_of(const ExecutorInfo& executor) {
  mesos::v1::ExecutorInfo info;
  if (!info.ParsePartialFromString(executor.payload.str()) || !info.has_shutdown_grace_period()) {
    return std::nullopt;
  }
  return std::clamp(Duration{info.shutdown_grace_period().nanoseconds()}, Duration{}, kGraceMax);
}

ExecutorTitle executor_title(const TaskInfo& task) {
  if (task.executor || !task.command) {
    const Text& payload = task.executor ? task.executor->payload : task.payload;
    mesos::v1::ExecutorInfo executor;
    static_cast<void>(executor.ParsePartialFromString(payload.str()));
    return {executor.name(), executor.source()};
  }
  mesos::v1::TaskInfo info;
  static_cast<void>(info.ParsePartialFromString(task.payload.str()));
  if (has_secret_commands(info)) erase_command_line(*info.mutable_command());
  const std::string name = task.name.str();
  return {"Command Executor (Task: " + name + ") (Command: " + short_text(info.command()) + ")",
          name};
}

Text shell_payload(const std::string& line) {
  mesos::v1::TaskInfo info;
  info.mutable_command()->set_value(line);
  return Text(info.SerializePartialAsString());
}

}  // namespace meseta::api
