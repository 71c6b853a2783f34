// read_calls() is every reader of the API on one body, and then those of what it launches.
#pragma once

#include <string_view>
#include <tuple>
#include <variant>

#include "api/agent_call.hpp"
#include "api/check.hpp"
#include "api/container.hpp"
#include "api/daemon_call.hpp"
#include "api/executor.hpp"
#include "api/master/call.hpp"
#include "api/page_fields.hpp"
#include "api/scheduler.hpp"

namespace meseta {

inline void read_payload(const TaskInfo& task) {
  std::ignore = api::command_of(task);
  std::ignore = api::container_of(task);
  std::ignore = api::check_of(task, CheckPurpose::Health);
  std::ignore = api::task_fields(task);
}

inline void read_calls(std::string_view body, api::Encoding encoding) {
  std::ignore = api::read_daemon_call(body, encoding);
  std::ignore = api::read_master_call(body, encoding);
  std::ignore = api::read_input_record(body, encoding);
  if (const auto call = api::read_agent_call(body, encoding); call && call->launch)
    read_payload(*call->launch);
  std::ignore = api::read_executor_call(body, encoding);
  const auto call =
      api::read_scheduler_call(body, encoding, [](FrameworkId) { return api::TaskDefaults(); });
  const auto* const accept = call ? std::get_if<Accept>(&call->content) : nullptr;
  if (accept == nullptr) return;
  for (const Operation& operation : accept->operations) {
    if (const auto* const launch = std::get_if<Operation::Launch>(&operation.content)) {
      for (const Ref<TaskInfo>& task : launch->tasks) read_payload(*task);
    }
  }
}

}  // namespace meseta
