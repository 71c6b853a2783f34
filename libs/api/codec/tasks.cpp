#include "api/codec/tasks.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "api/codec/ids.hpp"
#include "api/codec/numbers.hpp"
#include "api/codec/priorities.hpp"
#include "api/codec/process_io.hpp"
#include "api/codec/supervision.hpp"
#include "api/command.hpp"
#include "api/fields/unmet_fields.hpp"
#include "api/task_limits.hpp"
#include "api/volume_uses.hpp"
#include "engine/base/try.hpp"
#include "engine/event/unreachable_status.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

// The default grace period for killing a task, as in Mesos.
constexpr Duration kKillGrace = seconds(3);
constexpr std::size_t kDescriptionBytesMax = 4U << 20U;
// The maximum number of environment variables. The time that a shell needs for them grows
// quadratically.
constexpr int kVariablesMax = 16'384;

std::unexpected<Refusal> refuse_part(const std::string& part, const Refusal& refusal) {
  return refuse(part + ": " + refusal.message);
}

// Returns the role that `resources` are allocated to, which is the role of their offer. Returns
// `default_role` if they name no role.
Text role_of(const Repeated<wire::Resource>& resources, const Text& default_role) {
  for (const wire::Resource& resource : resources) {
    const std::string& role = resource.allocation_info().role();
    if (!role.empty()) return Text(role);
  }
  return default_role;
}

// Translates the resources of a task or an executor, and refuses unsupported disk settings. Disks
// are checked here, because the agent's launcher never sees the tasks of custom executors.
Result<Resources> requested_resources(const Repeated<wire::Resource>& from) {
  for (const wire::Resource& resource : from) {
    if (!resource.has_disk()) continue;
    const fields::UnmetFields unmet(fields::Subject::Resource, resource.SerializePartialAsString());
    if (auto met = unmet.check(); !met) return refuse("resources." + met.error().message);
  }
  return resources(from);
}

Refusal terminal_refusal() {
  return {"container.tty_info: only a command in a container of type MESOS can have a terminal"};
}

Result<Text> description_of(const google::protobuf::MessageLite& message) {
  const std::string bytes = message.SerializeAsString();
  if (bytes.size() <= kDescriptionBytesMax) return Text(bytes);
  return refuse("the serialized description is " + std::to_string(bytes.size()) +
                " bytes; expected at most " + std::to_string(kDescriptionBytesMax) +
                ". Pass larger data through `uris`");
}

// Refuses `command.container`, the removed field in which old Mesos releases named the image. If it
// were ignored like other unknown fields, the command would run directly on the host.
template <class Info>
Result<void> check_removed_fields(const Info& info) {
  constexpr int kCommandContainer = 4;
  if (info.container().has_docker() || info.container().mesos().has_image()) return {};
  const google::protobuf::UnknownFieldSet& fields = info.command().unknown_fields();
  for (int i = 0; i < fields.field_count(); ++i) {
    if (fields.field(i).number() != kCommandContainer) continue;
    return refuse("command.container: not supported; name the image in `container`");
  }
  return {};
}

// Validates a command. A shell command needs a value, because otherwise the shell would exit at
// once, as if the task had succeeded. A command without a shell may have no value, because its
// image can provide the program.
Result<void> check_command(const wire::CommandInfo& command) {
  if (const int count = command.environment().variables_size(); count > kVariablesMax) {
    return refuse("command.environment: " + std::to_string(count) +
                  " variables; expected at most " + std::to_string(kVariablesMax));
  }
  if (!command.shell() || command.has_value()) return {};
  return refuse("command.value: missing; expected a shell command");
}

Result<Ref<ExecutorInfo>> executor_info(const wire::ExecutorInfo& executor) {
  auto taken = requested_resources(executor.resources());
  if (!taken) return refuse_part("executor", taken.error());
  if (executor.container().has_tty_info()) return refuse_part("executor", terminal_refusal());
  if (auto valid = check_removed_fields(executor); !valid) {
    return refuse("executor." + valid.error().message);
  }
  const bool custom = executor.type() != wire::ExecutorInfo::DEFAULT;
  if (custom && executor.has_command()) {
    if (auto valid = check_command(executor.command()); !valid) {
      return refuse("executor." + valid.error().message);
    }
  }
  if (executor.shutdown_grace_period().nanoseconds() < 0) {
    return refuse("executor.shutdown_grace_period: expected 0 or more nanoseconds, not " +
                  std::to_string(executor.shutdown_grace_period().nanoseconds()));
  }
  auto description = description_of(executor);
  if (!description) return refuse_part("executor", description.error());
  return make_ref(ExecutorInfo{.name = Text(executor.executor_id().value()),
                               .resources = *std::move(taken),
                               .user = Text(executor.command().user()),
                               .payload = *std::move(description),
                               .custom = custom});
}

// The following functions detect tasks that no agent could start. They do not check fields that are
// only passed to a custom executor, because that executor can interpret them as it likes.

Result<void> check_secrets(const wire::CommandInfo& command) {
  const auto& variables = command.environment().variables();
  const auto is_secret = [](const wire::Environment::Variable& variable) {
    return variable.has_secret() || variable.type() == wire::Environment::Variable::SECRET;
  };
  if (std::none_of(variables.begin(), variables.end(), is_secret)) return {};
  for (const auto& [name, secret] : command_from(command).secrets) {
    const std::string field = "command.environment: variable " + quote_input(name) + ": ";
    if (secret.kind != Secret::Kind::Value && secret.kind != Secret::Kind::Reference) {
      return refuse(field +
                    "secret: expected either a value or a reference, matching the secret's type");
    }
    if (secret.value.find('\0') != std::string::npos) {
      return refuse(
          field +
          "expected a secret without zero bytes; only a secret in a volume can contain them");
    }
  }
  return {};
}

Result<void> check_docker(const wire::ContainerInfo& container) {
  if (!container.has_type() || container.type() != wire::ContainerInfo::DOCKER) return {};
  if (!container.has_docker()) {
    return refuse("container.docker: missing; a container of type DOCKER needs this field");
  }
  for (const wire::Parameter& parameter : container.docker().parameters()) {
    if (parameter.key() != "name") continue;
    return refuse(
        "container.docker.parameters: 'name': not allowed, because the agent chooses the "
        "container's name; use network-alias or label instead");
  }
  return {};
}

Result<void> prefix_executor_error(Result<void> checked) {
  if (checked) return checked;
  return refuse("executor." + checked.error().message);
}

Result<void> check_program(const wire::ExecutorInfo& executor) {
  if (!executor.has_command()) {
    return refuse("executor.command: missing; expected the program of a custom executor");
  }
  TRY(prefix_executor_error(check_secrets(executor.command())));
  return prefix_executor_error(check_docker(executor.container()));
}

Result<void> check_start(const wire::TaskInfo& task) {
  if (!task.has_executor()) {
    TRY(check_secrets(task.command()));
    return check_docker(task.container());
  }
  if (task.executor().type() != wire::ExecutorInfo::DEFAULT) return check_program(task.executor());
  return refuse("executor.type: DEFAULT is only valid with LAUNCH_GROUP; expected CUSTOM");
}

bool has_image(const wire::ContainerInfo& container) {
  return !container.docker().image().empty() || container.mesos().has_image();
}

// Checks a task of a task group. With a default executor, a task without a container inherits the
// executor's container, and a task without an image inherits the executor's image.
Result<void> check_start(const wire::TaskInfo& task, const wire::ExecutorInfo& executor) {
  if (executor.type() != wire::ExecutorInfo::DEFAULT) return check_program(executor);
  TRY(check_secrets(task.command()));
  if (!task.has_container()) return prefix_executor_error(check_docker(executor.container()));
  if (task.container().docker().image().empty() && has_image(executor.container())) return {};
  return check_docker(task.container());
}

Result<Ref<TaskInfo>> single_task(const wire::TaskInfo& task, const TaskDefaults& defaults) {
  auto info = task_info(task, defaults);
  if (info) TRY(check_start(task));
  return info;
}

// Translates one task of a task group. The task may repeat the group's executor, which has no
// effect.
Result<Ref<TaskInfo>> group_task(const wire::TaskInfo& task, const wire::ExecutorInfo& executor,
                                 const TaskDefaults& defaults) {
  if (task.has_executor()) {
    if (task.executor().SerializePartialAsString() != executor.SerializePartialAsString()) {
      return refuse(
          "executor: differs from the group's executor; expected the same executor, or none");
    }
    wire::TaskInfo plain = task;
    plain.clear_executor();
    return group_task(plain, executor, defaults);
  }
  auto info = task_info(task, defaults);
  if (info) TRY(check_start(task, executor));
  return info;
}

Ref<TaskInfo> invalid_task(const wire::TaskInfo& task, const Refusal& refusal) {
  return make_ref(TaskInfo{.name = Text(task.task_id().value()),
                           .agent = agent_id(task.agent_id().value()),
                           .payload = Text(refusal.message)});
}

Operation::Launch launch(const wire::Offer::Operation::Launch& from, const TaskDefaults& defaults) {
  Operation::Launch launch;
  launch.tasks.reserve(static_cast<std::size_t>(from.task_infos_size()));
  for (const wire::TaskInfo& task : from.task_infos()) {
    auto info = single_task(task, defaults);
    launch.tasks.push_back(info ? *std::move(info) : invalid_task(task, info.error()));
  }
  return launch;
}

Operation::LaunchGroup launch_group(const wire::Offer::Operation::LaunchGroup& from,
                                    const TaskDefaults& defaults) {
  auto executor = executor_info(from.executor());
  if (auto valid = check_group_volumes(from); !valid) executor = std::unexpected(valid.error());
  Operation::LaunchGroup group{.executor = executor.value_or(nullptr), .tasks = {}};
  for (const wire::TaskInfo& task : from.task_group().tasks()) {
    auto info =
        executor ? group_task(task, from.executor(), defaults) : std::unexpected(executor.error());
    group.tasks.push_back(info ? *std::move(info) : invalid_task(task, info.error()));
  }
  return group;
}

// Translates an operation whose only argument is a list of resources.
template <class ResourceOperation>
Result<Operation::Content> resource_operation(const Repeated<wire::Resource>& from) {
  auto read = resources(from);
  TRY(read);
  return ResourceOperation{*std::move(read)};
}

Result<Operation::Content> reserve(const wire::Offer::Operation::Reserve& from) {
  auto source = resources(from.source());
  TRY(source);
  auto reserved = resources(from.resources());
  TRY(reserved);
  return Operation::Reserve{*std::move(source), *std::move(reserved)};
}

Result<Resources> single_resource(const wire::Resource& resource) {
  Repeated<wire::Resource> list;
  *list.Add() = resource;
  return resources(list);
}

Result<Operation::Content> grow(const wire::Offer::Operation::GrowVolume& from) {
  auto volume = single_resource(from.volume());
  TRY(volume);
  auto addition = single_resource(from.addition());
  TRY(addition);
  return Operation::GrowVolume{*std::move(volume), *std::move(addition)};
}

Result<Operation::Content> shrink(const wire::Offer::Operation::ShrinkVolume& from) {
  auto volume = single_resource(from.volume());
  TRY(volume);
  auto subtract = quantity(from.subtract().value());
  TRY(subtract);
  return Operation::ShrinkVolume{*std::move(volume), *subtract};
}

Result<Operation::Content> content(const wire::Offer::Operation& from,
                                   const TaskDefaults& defaults) {
  if (from.type() != wire::Offer::Operation::LAUNCH &&
      from.type() != wire::Offer::Operation::LAUNCH_GROUP) {
    TRY(fields::UnmetFields(fields::Subject::Operation, from.SerializePartialAsString()).check());
  }
  switch (from.type()) {
    case wire::Offer::Operation::LAUNCH:
      return launch(from.launch(), defaults);
    case wire::Offer::Operation::LAUNCH_GROUP:
      if (!from.has_launch_group()) return refuse("launch_group: missing");
      return launch_group(from.launch_group(), defaults);
    case wire::Offer::Operation::RESERVE:
      return reserve(from.reserve());
    case wire::Offer::Operation::UNRESERVE:
      return resource_operation<Operation::Unreserve>(from.unreserve().resources());
    case wire::Offer::Operation::CREATE:
      return resource_operation<Operation::Create>(from.create().volumes());
    case wire::Offer::Operation::DESTROY:
      return resource_operation<Operation::Destroy>(from.destroy().volumes());
    case wire::Offer::Operation::GROW_VOLUME:
      return grow(from.grow_volume());
    case wire::Offer::Operation::SHRINK_VOLUME:
      return shrink(from.shrink_volume());
    case wire::Offer::Operation::CREATE_DISK:
    case wire::Offer::Operation::DESTROY_DISK:
      return refuse(wire::Offer::Operation::Type_Name(from.type()) + " is not supported");
    case wire::Offer::Operation::UNKNOWN:
      break;  // read_operations() has already refused this type.
  }
  return refuse("unknown type");
}

Text user_of(const wire::TaskInfo& task, const Text& user) {
  if (!task.command().user().empty()) return Text(task.command().user());
  // If the executor names a user, return an empty user, so that the executor's user applies.
  return task.executor().command().user().empty() ? user : Text();
}

}  // namespace

Result<Ref<TaskInfo>> task_info(const wire::TaskInfo& task, const TaskDefaults& defaults) {
  auto taken = requested_resources(task.resources());
  TRY(taken);
  TRY(check_removed_fields(task));
  if (!task.limits().empty()) TRY(check_limits(task, *taken));
  if (const wire::ContainerInfo& container = task.container(); container.has_tty_info()) {
    if (container.type() != wire::ContainerInfo::MESOS || !task.has_command())
      return std::unexpected(terminal_refusal());
    if (auto valid = check_window(container.tty_info()); !valid)
      return refuse("container." + valid.error().message);
  }
  if (task.has_command()) {
    TRY(check_command(task.command()));
  }
  auto watched = supervision(task);
  TRY(watched);
  auto description = description_of(task);
  TRY(description);
  TaskInfo info{.name = Text(task.task_id().value()),
                .agent = agent_id(task.agent_id().value()),
                .resources = make_ref(*std::move(taken)),
                .role = role_of(task.resources(), defaults.role),
                .user = user_of(task, defaults.user),
                .kill_grace = kKillGrace,
                .command = task.has_command(),
                .payload = *std::move(description),
                .supervision = *std::move(watched)};
  TRY(read_priorities(task, info));
  if (task.kill_policy().has_grace_period()) {
    info.kill_grace = Duration{task.kill_policy().grace_period().nanoseconds()};
  }
  if (task.has_executor()) {
    auto executor = executor_info(task.executor());
    TRY(executor);
    info.executor = *std::move(executor);
  }
  return make_ref(std::move(info));
}

Result<ParsedOperations> read_operations(const Repeated<wire::Offer::Operation>& from,
                                         const TaskDefaults& defaults) {
  ParsedOperations operations;
  operations.valid.reserve(static_cast<std::size_t>(from.size()));
  for (int i = 0; i < from.size(); ++i) {
    const wire::Offer::Operation& operation = from[i];
    if (operation.type() == wire::Offer::Operation::UNKNOWN) {
      return refuse("operations[" + std::to_string(i) +
                    "].type: missing or unknown; expected an operation such as LAUNCH");
    }
    const Text id(operation.id().value());
    auto read = content(operation, defaults);
    if (read) {
      operations.valid.push_back({.id = id, .content = *std::move(read)});
    } else {
      const std::string type =
          id.empty() ? wire::Offer::Operation::Type_Name(operation.type()) + ": " : "";
      operations.refused.push_back({.operation = id,
                                    .state = OperationState::Error,
                                    .message = Text(type + read.error().message)});
    }
  }
  return operations;
}

Result<Operation::Content> read_operation(const wire::Offer::Operation& from) {
  return content(from, {});
}

void write(const StatusUpdate& status, wire::TaskStatus& to) {
  if (status.details) {
    static_cast<void>(to.ParsePartialFromString(status.details->known.str()));
    if (!status.details->data.empty()) to.set_data(status.details->data.str());
    if (status.details->healthy) to.set_healthy(*status.details->healthy);
    const CheckResult& check = status.details->check;
    if (check.kind != CheckKind::None) write(check, *to.mutable_check_status());
  }
  to.mutable_task_id()->set_value(status.task.str());
  // The engine's state, source and reason enums have the same numeric values as the protobuf enums.
  to.set_state(static_cast<wire::TaskState>(status.state));
  to.set_source(static_cast<wire::TaskStatus::Source>(status.source));
  if (status.reason != StatusReason::None) {
    to.set_reason(static_cast<wire::TaskStatus::Reason>(status.reason));
  }
  if (!status.message.empty()) to.set_message(status.message.str());
  if (status.agent.valid()) to.mutable_agent_id()->set_value(to_string(status.agent));
  if (status.uuid.valid()) to.set_uuid(bytes_of(status.uuid));
  to.set_timestamp(seconds_of(status.timestamp));
  if (says_unreachable(status)) to.mutable_unreachable_time()->set_nanoseconds(status.timestamp.ns);
}

void write(const OperationStatus& status, const ResourceForm& form, wire::OperationStatus& to) {
  if (!status.operation.empty()) to.mutable_operation_id()->set_value(status.operation.str());
  to.set_state(static_cast<wire::OperationState>(status.state));
  if (!status.message.empty()) to.set_message(status.message.str());
  write(status.converted, form, *to.mutable_converted_resources());
  if (status.uuid.valid()) to.mutable_uuid()->set_value(bytes_of(status.uuid));
  if (status.agent.valid()) to.mutable_agent_id()->set_value(to_string(status.agent));
}

}  // namespace meseta::api
