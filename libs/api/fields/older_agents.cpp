#include "api/fields/older_agents.hpp"

#include <string>
#include <variant>

#include "api/secret.hpp"
#include "engine/base/try.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api::fields {

namespace {

Result<void> needs_upgrade(const std::string& field) {
  return refuse(field +
                ": needs agent version 0.2.0 or later; upgrade this agent, or use another one");
}

Result<void> check_for_older(const Resources& resources, const std::string& above) {
  if (resources.persistent_volumes().empty()) return {};
  return needs_upgrade(above + "resources.disk.persistence");
}

Result<void> check_for_older(const mesos::v1::CommandInfo& command, const std::string& above) {
  for (const auto& variable : command.environment().variables()) {
    // Check the field `secret`, not the variable's type. An older agent does set a variable of the
    // type SECRET if it has a plain `value`.
    if (secret_from(variable.secret()).kind == Secret::Kind::None) continue;
    return needs_upgrade(above + "command.environment.variables.secret");
  }
  return {};
}

Result<void> check_for_older(const mesos::v1::ContainerInfo& container, const std::string& above) {
  using Source = mesos::v1::Volume::Source;
  for (const mesos::v1::Volume& volume : container.volumes()) {
    if (volume.source().type() == Source::SECRET) {
      return needs_upgrade(above + "container.volumes.source.secret");
    }
    if (container.type() == mesos::v1::ContainerInfo::DOCKER) continue;
    if (volume.source().type() == Source::DOCKER_VOLUME) {
      return needs_upgrade(above + "container.volumes.source.docker_volume");
    }
    const bool relative = !volume.has_source() && !volume.host_path().starts_with('/');
    if (relative && !container.docker().volume_driver().empty()) {
      return needs_upgrade(above + "container.docker.volume_driver");
    }
  }
  return {};
}

Result<void> check_for_older(const TaskInfo& task, const Ref<ExecutorInfo>& executor) {
  TRY(check_for_older(*task.resources, ""));
  if (executor) {
    mesos::v1::ExecutorInfo info;
    static_cast<void>(info.ParsePartialFromString(executor->payload.str()));
    TRY(check_for_older(executor->resources, "executor."));
    TRY(check_for_older(info.container(), "executor."));
    if (executor->custom) return check_for_older(info.command(), "executor.");
  }
  mesos::v1::TaskInfo info;
  static_cast<void>(info.ParsePartialFromString(task.payload.str()));
  TRY(check_for_older(info.container(), ""));
  TRY(check_for_older(info.command(), ""));
  TRY(check_for_older(info.health_check().command(), "health_check."));
  return check_for_older(info.check().command().command(), "check.command.");
}

}  // namespace

void refuse_for_older_agents(const std::function<bool(AgentId)>& is_older,
                             std::vector<Operation>& operations) {
  const auto examine = [&](Ref<TaskInfo>& task, const Ref<ExecutorInfo>& executor) {
    if (!task->resources || !is_older(task->agent)) return;
    const Result<void> met = check_for_older(*task, executor);
    if (met) return;
    // The invalid task keeps its user, because the master checks the ACLs before it validates the
    // task.
    TaskInfo invalid = *task;
    invalid.resources = nullptr;
    invalid.payload = Text(met.error().message);
    task = make_ref(std::move(invalid));
  };
  for (Operation& operation : operations) {
    if (auto* const launch = std::get_if<Operation::Launch>(&operation.content)) {
      for (Ref<TaskInfo>& task : launch->tasks) examine(task, task->executor);
    } else if (auto* const group = std::get_if<Operation::LaunchGroup>(&operation.content)) {
      for (Ref<TaskInfo>& task : group->tasks) examine(task, group->executor);
    }
  }
}

}  // namespace meseta::api::fields
