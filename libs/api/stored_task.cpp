#include "api/stored_task.hpp"

#include <set>
#include <string>
#include <utility>
#include <variant>

#include "api/plain_secrets.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

// Clears the secret values in a task. It never adds a field, because for most fields it matters
// whether they are present.
struct SecretEraser {
  std::set<std::string> plain_secrets;
  bool secret_commands = false;
  bool has_erased = false;

  void erase(std::string& value) {
    has_erased = has_erased || !value.empty();
    value.clear();
  }

  void erase(mesos::v1::Secret& secret) {
    if (secret.value().has_data()) erase(*secret.mutable_value()->mutable_data());
  }

  void erase(mesos::v1::CommandInfo& command) {
    if (secret_commands && erase_command_line(command)) has_erased = true;
    if (!command.has_environment()) return;
    for (auto& variable : *command.mutable_environment()->mutable_variables()) {
      if (variable.has_secret()) erase(*variable.mutable_secret());
      const bool is_secret = variable.type() == mesos::v1::Environment::Variable::SECRET ||
                             plain_secrets.contains(variable.name());
      if (is_secret && variable.has_value()) erase(*variable.mutable_value());
    }
  }

  void erase(mesos::v1::Image& image) {
    if (image.docker().has_config()) erase(*image.mutable_docker()->mutable_config());
    if (image.docker().credential().has_secret())
      erase(*image.mutable_docker()->mutable_credential()->mutable_secret());
  }

  void erase(mesos::v1::Volume& volume) {
    if (volume.has_image()) erase(*volume.mutable_image());
    if (volume.source().has_secret()) erase(*volume.mutable_source()->mutable_secret());
    if (!volume.source().csi_volume().has_static_provisioning()) return;
    auto& csi = *volume.mutable_source()->mutable_csi_volume()->mutable_static_provisioning();
    for (auto& entry : *csi.mutable_node_stage_secrets()) erase(entry.second);
    for (auto& entry : *csi.mutable_node_publish_secrets()) erase(entry.second);
  }

  void erase(mesos::v1::TaskInfo& task) {
    if (task.has_command()) erase(*task.mutable_command());
    if (task.health_check().has_command()) erase(*task.mutable_health_check()->mutable_command());
    if (task.check().command().has_command())
      erase(*task.mutable_check()->mutable_command()->mutable_command());
    if (!task.has_container()) return;
    mesos::v1::ContainerInfo& container = *task.mutable_container();
    if (container.mesos().has_image()) erase(*container.mutable_mesos()->mutable_image());
    for (auto& volume : *container.mutable_volumes()) erase(volume);
  }
};

}  // namespace

Ref<Record> without_task_secrets(Ref<Record> record) {
  const auto* const accepted = std::get_if<TaskAccepted>(&*record);
  if (accepted == nullptr) return record;
  mesos::v1::TaskInfo given;
  if (!given.ParsePartialFromString(accepted->task->payload.str())) return record;
  SecretEraser eraser{plain_secret_names(given), has_secret_commands(given)};
  eraser.erase(given);
  if (!eraser.has_erased) return record;
  TaskInfo task = *accepted->task;
  task.payload = Text(given.SerializePartialAsString());
  TaskAccepted stored = *accepted;
  stored.task = make_ref(std::move(task));
  return make_ref(Record(std::move(stored)));
}

}  // namespace meseta::api
