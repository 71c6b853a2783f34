#include "api/plain_secrets.hpp"

#include <algorithm>

#include "api/image_check.hpp"
#include "mesos/v1/mesos.pb.h"
#include "services/stack.hpp"

namespace meseta::api {

namespace {

constexpr const char* kSecretVariableLabel = "meseta.secret_variable";
constexpr const char* kSecretCommandsLabel = "meseta.secret_commands";

void add_secret_label(const char* key, const std::string& value, mesos::v1::TaskInfo& task) {
  mesos::v1::Label& label = *task.mutable_labels()->add_labels();
  label.set_key(key);
  label.set_value(value);
}

}  // namespace

Text with_plain_secrets(const Text& payload) {
  mesos::v1::TaskInfo task;
  if (!task.ParsePartialFromString(payload.str()) || !task.command().has_environment())
    return payload;
  for (auto& variable : *task.mutable_command()->mutable_environment()->mutable_variables()) {
    if (variable.type() != mesos::v1::Environment::Variable::SECRET || !variable.has_value())
      continue;
    variable.clear_type();
    add_secret_label(kSecretVariableLabel, variable.name(), task);
  }
  return Text(task.SerializePartialAsString());
}

void mark_sensitive_parts(const services::SensitiveParts& parts, mesos::v1::TaskInfo& task) {
  for (const auto& variable : task.command().environment().variables()) {
    if (parts.has(variable.name())) add_secret_label(kSecretVariableLabel, variable.name(), task);
  }
  if (parts.has(services::SensitiveParts::kCommands))
    add_secret_label(kSecretCommandsLabel, "true", task);
}

bool has_secret_commands(const mesos::v1::TaskInfo& task) {
  return std::ranges::count(task.labels().labels(), kSecretCommandsLabel, &mesos::v1::Label::key) >
         0;
}

bool has_secret_health_command(const mesos::v1::TaskInfo& task) {
  const mesos::v1::HealthCheck& check = task.health_check();
  return check.has_command() && check.command().value() != kImageCheckProgram &&
         has_secret_commands(task);
}

bool erase_command_line(mesos::v1::CommandInfo& command) {
  // The arguments of an image check are only numbers, and cannot contain a secret.
  if (command.value() == kImageCheckProgram) return false;
  const bool had_words = !command.value().empty() || !command.arguments().empty();
  if (command.has_value()) command.set_value("");
  command.clear_arguments();
  return had_words;
}

std::set<std::string> plain_secret_names(const mesos::v1::TaskInfo& task) {
  std::set<std::string> names;
  for (const mesos::v1::Label& label : task.labels().labels()) {
    if (label.key() == kSecretVariableLabel) names.insert(label.value());
  }
  return names;
}

std::set<std::string> plain_secret_names(const Text& payload) {
  mesos::v1::TaskInfo task;
  static_cast<void>(task.ParsePartialFromString(payload.str()));
  return plain_secret_names(task);
}

}  // namespace meseta::api
