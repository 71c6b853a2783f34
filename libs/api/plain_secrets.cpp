#include "api/plain_secrets.hpp"

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

constexpr const char* kSecretVariableLabel = "meseta.secret_variable";

}  // namespace

Text with_plain_secrets(const Text& payload) {
  mesos::v1::TaskInfo task;
  if (!task.ParsePartialFromString(payload.str()) || !task.command().has_environment())
    return payload;
  for (auto& variable : *task.mutable_command()->mutable_environment()->mutable_variables()) {
    if (variable.type() != mesos::v1::Environment::Variable::SECRET || !variable.has_value())
      continue;
    variable.clear_type();
    mesos::v1::Label& label = *task.mutable_labels()->add_labels();
    label.set_key(kSecretVariableLabel);
    label.set_value(variable.name());
  }
  return Text(task.SerializePartialAsString());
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
