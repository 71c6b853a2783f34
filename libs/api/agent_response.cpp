#include "api/agent_response.hpp"

#include "api/codec/descriptions.hpp"
#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/codec/process_io.hpp"
#include "api/codec/tasks.hpp"
#include "api/command.hpp"
#include "api/json/json.hpp"

namespace meseta::api {

namespace {

using WireAgentResponse = mesos::v1::agent::Response;

void write_contents(const AgentContents& from, WireAgentResponse::GetFrameworks& to) {
  for (const auto& [id, framework] : from.frameworks) {
    auto& entry = framework.completed ? *to.add_completed_frameworks() : *to.add_frameworks();
    describe(framework.id, *framework.info, *entry.mutable_framework_info());
  }
}

void write_contents(const AgentContents& from, WireAgentResponse::GetExecutors& to) {
  for (const auto& [id, executor] : from.executors) {
    auto& entry = executor.completed ? *to.add_completed_executors() : *to.add_executors();
    mesos::v1::ExecutorInfo& info = *entry.mutable_executor_info();
    const std::string& framework = from.frameworks.at(id.framework).id;
    if (executor.task->executor) {
      describe(framework, *executor.task->executor, info);
      continue;
    }
    describe(framework, ExecutorInfo{.name = id.name}, info);
    const ExecutorTitle title = executor_title(*executor.task);
    info.set_name(title.name);
    info.set_source(title.source);
  }
}

void write_contents(const AgentContents& from, WireAgentResponse::GetTasks& to) {
  for (const auto& [task, user, completed, changes] : from.tasks) {
    mesos::v1::Task& entry = completed                 ? *to.add_completed_tasks()
                             : is_terminal(task.state) ? *to.add_terminated_tasks()
                                                       : *to.add_launched_tasks();
    describe(TaskDescription{.framework = from.frameworks.at(task.framework).id,
                             .info = *task.task,
                             .state = task.state,
                             .role = task.task->role,
                             .user = user,
                             .changes = changes},
             entry);
  }
}

// The `info` of each operation has only the id, because the agent keeps the result of an operation
// but not the request.
void write_contents(const AgentContents& from, WireAgentResponse::GetOperations& to) {
  for (const OperationStatus& status : from.operations) {
    mesos::v1::Operation& entry = *to.add_operations();
    if (status.framework.valid()) {
      const auto known = from.frameworks.find(status.framework);
      entry.mutable_framework_id()->set_value(
          known == from.frameworks.end() ? to_string(status.framework) : known->second.id);
    }
    entry.mutable_agent_id()->set_value(to_string(from.id));
    auto& info = *entry.mutable_info();
    if (!status.operation.empty()) info.mutable_id()->set_value(status.operation.str());
    write(status, {.refined = true}, *entry.mutable_latest_status());
    *entry.add_statuses() = entry.latest_status();
    entry.mutable_uuid()->set_value(bytes_of(status.uuid));
  }
}

}  // namespace

std::string agent_response(AgentCall::Type type, const AgentContents& contents, Encoding encoding) {
  WireAgentResponse to;
  switch (type) {
    case AgentCall::Type::GetState:
      to.set_type(WireAgentResponse::GET_STATE);
      write_contents(contents, *to.mutable_get_state()->mutable_get_tasks());
      write_contents(contents, *to.mutable_get_state()->mutable_get_executors());
      write_contents(contents, *to.mutable_get_state()->mutable_get_frameworks());
      break;
    case AgentCall::Type::GetFrameworks:
      to.set_type(WireAgentResponse::GET_FRAMEWORKS);
      write_contents(contents, *to.mutable_get_frameworks());
      break;
    case AgentCall::Type::GetExecutors:
      to.set_type(WireAgentResponse::GET_EXECUTORS);
      write_contents(contents, *to.mutable_get_executors());
      break;
    case AgentCall::Type::GetTasks:
      to.set_type(WireAgentResponse::GET_TASKS);
      write_contents(contents, *to.mutable_get_tasks());
      break;
    case AgentCall::Type::GetOperations:
      to.set_type(WireAgentResponse::GET_OPERATIONS);
      write_contents(contents, *to.mutable_get_operations());
      break;
    case AgentCall::Type::GetAgent:
      to.set_type(WireAgentResponse::GET_AGENT);
      describe(contents.id, *contents.info, contents.resources,
               *to.mutable_get_agent()->mutable_agent_info());
      if (contents.drain)
        describe(*contents.drain, *to.mutable_get_agent()->mutable_drain_config());
      break;
    case AgentCall::Type::GetResourceProviders:
      to.set_type(WireAgentResponse::GET_RESOURCE_PROVIDERS);
      to.mutable_get_resource_providers();
      break;
    default:
      break;
  }
  return serialize_strict(to, encoding);
}

std::string containers_response(const std::vector<ContainerEntry>& containers, Encoding encoding) {
  WireAgentResponse response;
  response.set_type(WireAgentResponse::GET_CONTAINERS);
  auto& all = *response.mutable_get_containers();
  for (const ContainerEntry& from : containers) {
    auto& to = *all.add_containers();
    write(from.path, *to.mutable_container_id());
    if (!from.framework.empty()) {
      to.mutable_framework_id()->set_value(from.framework);
      to.mutable_executor_id()->set_value(from.executor);
      to.set_executor_name(from.executor_name);
    }
    mesos::v1::ContainerStatus& status = *to.mutable_container_status();
    *status.mutable_container_id() = to.container_id();
    status.set_executor_pid(static_cast<std::uint32_t>(from.pid));
    if (!from.ip.empty()) status.add_network_infos()->add_ip_addresses()->set_ip_address(from.ip);
    if (!from_json(from.statistics, *to.mutable_resource_statistics()))
      to.clear_resource_statistics();
  }
  return serialize_strict(response, encoding);
}

}  // namespace meseta::api
