#include "api/agent_call.hpp"

#include <algorithm>
#include <cctype>

#include "api/codec/message.hpp"
#include "api/codec/process_io.hpp"
#include "api/codec/tasks.hpp"
#include "api/fields/unmet_fields.hpp"
#include "engine/base/try.hpp"
#include "mesos/v1/master/master.pb.h"

namespace meseta::api {

namespace {

using WireAgentCall = mesos::v1::agent::Call;
using AgentCallType = AgentCall::Type;

constexpr int kSignalMax = 64;

// Returns the name of the field that holds the arguments of `call`, which is the call's type in
// lower case.
std::string arguments_field(const WireAgentCall& call) {
  std::string name = WireAgentCall::Type_Name(call.type());
  for (char& c : name) c = static_cast<char>(std::tolower(c));
  return name;
}

template <class Part>
Result<AgentCall> container_call(AgentCallType type, const Part& part) {
  if (!part.has_container_id()) return refuse("container_id: missing");
  return container_path(part.container_id()).transform([&](ContainerPath path) {
    return AgentCall{.type = type, .container = std::move(path)};
  });
}

// Fails if `task` asks for a feature that a nested container does not support. A nested container
// is only another process in its parent's container.
Result<void> check_nested(const mesos::v1::TaskInfo& task) {
  WireAgentCall::LaunchContainer launch;
  *launch.mutable_command() = task.command();
  *launch.mutable_container() = task.container();
  *launch.mutable_limits() = task.limits();
  return fields::UnmetFields(fields::Subject::NestedContainer, launch.SerializePartialAsString())
      .check();
}

template <class Part>
Result<AgentCall> launch_call(AgentCallType type, const Part& part) {
  auto call = container_call(type, part);
  if (!call) return call;
  const bool nested = call->container.size() > 1;
  mesos::v1::TaskInfo task;
  task.set_name(call->container.back());
  task.mutable_task_id()->set_value(task.name());
  task.mutable_agent_id()->set_value("");
  *task.mutable_command() = part.command();
  if (part.has_container()) *task.mutable_container() = part.container();
  if constexpr (std::is_same_v<Part, WireAgentCall::LaunchContainer>) {
    if (!nested && part.resources().empty())
      return refuse("resources: missing; a standalone container needs resources");
    *task.mutable_resources() = part.resources();
    *task.mutable_limits() = part.limits();
  }
  // Refuse zero bytes. The user database would cut the name at a zero byte, and so look up a
  // different user than the ACLs have checked.
  if (task.command().user().find('\0') != std::string::npos) {
    return refuse("command.user: expected a name without zero bytes");
  }
  if (nested && task.command().value().empty()) return refuse("command.value: missing");
  auto info = task_info(task, {});
  TRY(info);
  call->launch = *std::move(info);
  if (!call->launch->resources->persistent_volumes().empty()) {
    return refuse("resources: only tasks can use persistent volumes");
  }
  if (!nested) return call;
  const mesos::v1::LinuxInfo& linux_info = task.container().linux_info();
  if (linux_info.has_share_cgroups() && !linux_info.share_cgroups() &&
      (type == AgentCallType::LaunchSession || call->container.size() > 2)) {
    return refuse(
        "container.linux_info.share_cgroups: cannot be false in a session, or in a container that "
        "is nested two or more levels deep; expected true");
  }
  if (const auto met = check_nested(task); !met) call->unsupported_reason = met.error().message;
  return call;
}

template <class Part>
Result<AgentCall> kill_call(const Part& part) {
  auto call = container_call(AgentCallType::Kill, part);
  if (!call || !part.has_signal()) return call;
  if (part.signal() < 1 || part.signal() > kSignalMax) {
    return refuse("signal: expected 1 to 64, not " + std::to_string(part.signal()));
  }
  call->signal = part.signal();
  return call;
}

Result<AgentCall> require_nested(Result<AgentCall> call) {
  if (!call) return call;
  if (call->container.size() == 1) return refuse("container_id.parent: missing");
  call->legacy_nested = true;
  return call;
}

// Translates a call that refers to one container. Field names in errors are relative to the call's
// own field, such as `launch_container`.
Result<AgentCall> call_on_container(const WireAgentCall& from) {
  switch (from.type()) {
    case WireAgentCall::LAUNCH_CONTAINER:
      return launch_call(AgentCallType::Launch, from.launch_container());
    case WireAgentCall::LAUNCH_NESTED_CONTAINER:
      return require_nested(launch_call(AgentCallType::Launch, from.launch_nested_container()));
    case WireAgentCall::LAUNCH_NESTED_CONTAINER_SESSION:
      return require_nested(
          launch_call(AgentCallType::LaunchSession, from.launch_nested_container_session()));
    case WireAgentCall::WAIT_CONTAINER:
      return container_call(AgentCallType::Wait, from.wait_container());
    case WireAgentCall::WAIT_NESTED_CONTAINER:
      return require_nested(container_call(AgentCallType::Wait, from.wait_nested_container()));
    case WireAgentCall::KILL_CONTAINER:
      return kill_call(from.kill_container());
    case WireAgentCall::KILL_NESTED_CONTAINER:
      return require_nested(kill_call(from.kill_nested_container()));
    case WireAgentCall::REMOVE_CONTAINER:
      return container_call(AgentCallType::Remove, from.remove_container());
    case WireAgentCall::REMOVE_NESTED_CONTAINER:
      return require_nested(container_call(AgentCallType::Remove, from.remove_nested_container()));
    case WireAgentCall::ATTACH_CONTAINER_OUTPUT:
      return container_call(AgentCallType::AttachOutput, from.attach_container_output());
    case WireAgentCall::ATTACH_CONTAINER_INPUT:
      if (from.attach_container_input().type() !=
          WireAgentCall::AttachContainerInput::CONTAINER_ID) {
        return refuse("type: expected CONTAINER_ID in the first record");
      }
      return container_call(AgentCallType::AttachInput, from.attach_container_input());
    default:
      return AgentCall();
  }
}

template <class Waited>
void write_container_end(const TaskEnded& end, Waited& to) {
  const bool has_status = end.state != TaskState::Gone &&
                          end.reason != StatusReason::ContainerLaunchFailed &&
                          end.reason != StatusReason::ExecutorTerminated;
  if (has_status) to.set_exit_status(end.status);
  to.set_state(static_cast<mesos::v1::TaskState>(end.state));
  if (end.reason != StatusReason::None)
    to.set_reason(static_cast<mesos::v1::TaskStatus::Reason>(end.reason));
  if (!end.message.empty()) to.set_message(end.message.str());
}

}  // namespace

std::string path_text(const ContainerPath& path) {
  std::string text;
  for (const std::string& id : path) text += (text.empty() ? "" : ".") + id;
  return text;
}

Result<AgentCall> read_agent_call(std::string_view body, Encoding encoding) {
  WireAgentCall from;
  TRY(parse(body, encoding, from));
  switch (from.type()) {
    case WireAgentCall::UNKNOWN:
      return refuse("type: missing or unknown; expected an agent call, such as GET_STATE");
    case WireAgentCall::GET_STATE:
      return AgentCall{.type = AgentCallType::GetState};
    case WireAgentCall::GET_FRAMEWORKS:
      return AgentCall{.type = AgentCallType::GetFrameworks};
    case WireAgentCall::GET_EXECUTORS:
      return AgentCall{.type = AgentCallType::GetExecutors};
    case WireAgentCall::GET_TASKS:
      return AgentCall{.type = AgentCallType::GetTasks};
    case WireAgentCall::GET_OPERATIONS:
      return AgentCall{.type = AgentCallType::GetOperations};
    case WireAgentCall::GET_AGENT:
      return AgentCall{.type = AgentCallType::GetAgent};
    case WireAgentCall::GET_RESOURCE_PROVIDERS:
      return AgentCall{.type = AgentCallType::GetResourceProviders};
    case WireAgentCall::GET_CONTAINERS:
      return AgentCall{.type = AgentCallType::GetContainers,
                       .show_nested = from.get_containers().show_nested(),
                       .show_standalone = from.get_containers().show_standalone()};
    case WireAgentCall::ADD_RESOURCE_PROVIDER_CONFIG:
    case WireAgentCall::UPDATE_RESOURCE_PROVIDER_CONFIG:
    case WireAgentCall::REMOVE_RESOURCE_PROVIDER_CONFIG:
    case WireAgentCall::MARK_RESOURCE_PROVIDER_GONE:
      return AgentCall{.unsupported_reason = "Meseta has no resource providers"};
    case WireAgentCall::PRUNE_IMAGES:
      return AgentCall{.unsupported_reason =
                           "The agent removes unused image layers automatically when its disk "
                           "fills up; see --gc-disk-headroom"};
    default:
      break;
  }
  auto call = call_on_container(from);
  if (call) return call;
  return refuse(arguments_field(from) + "." + call.error().message);
}

// In protobuf, the type number of an agent call is also the number of some master call, but the two
// calls never use the same field. So we check whether the agent call's field is present.
bool is_only_for_agents(std::string_view body, Encoding encoding) {
  WireAgentCall from;
  static_cast<void>(parse(body, encoding, from));
  if (mesos::v1::master::Call::Type_descriptor()->FindValueByName(
          WireAgentCall::Type_Name(from.type())) != nullptr)
    return false;
  if (encoding == Encoding::Json) return true;
  const auto* const part = WireAgentCall::descriptor()->FindFieldByName(arguments_field(from));
  return part != nullptr && WireAgentCall::GetReflection()->HasField(from, part);
}

Result<ProcessIo> read_input_record(std::string_view record, Encoding encoding) {
  WireAgentCall from;
  TRY(parse(record, encoding, from));
  if (from.type() != WireAgentCall::ATTACH_CONTAINER_INPUT ||
      from.attach_container_input().type() != WireAgentCall::AttachContainerInput::PROCESS_IO) {
    return refuse("type: expected ATTACH_CONTAINER_INPUT with PROCESS_IO after the first record");
  }
  auto io = process_io(from.attach_container_input().process_io());
  if (io && (io->type == ProcessIo::Type::Stdout || io->type == ProcessIo::Type::Stderr)) {
    return refuse("process_io.data.type: expected STDIN");
  }
  return io;
}

std::string output_record(const ProcessIo& io, Encoding encoding) {
  mesos::v1::agent::ProcessIO record;
  write(io, record);
  return serialize(record, encoding);
}

std::string wait_response(const TaskEnded& end, bool older_form, Encoding encoding) {
  using Response = mesos::v1::agent::Response;
  Response response;
  response.set_type(older_form ? Response::WAIT_NESTED_CONTAINER : Response::WAIT_CONTAINER);
  if (older_form) {
    write_container_end(end, *response.mutable_wait_nested_container());
  } else {
    write_container_end(end, *response.mutable_wait_container());
  }
  return serialize(response, encoding);
}

}  // namespace meseta::api
