// The functions in this file update an agent's tasks and resources when custom executors send
// messages or end.
//
// CustomExecutors talks to the executors and collects reports. After each call to it that can
// produce a report, handle_executor_reports() must be called to process the reports.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

[[nodiscard]] inline bool has_custom_executor(const HostedTask& task) {
  return task.info->executor && task.info->executor->custom;
}

// These three functions handle messages from executors.
void on_subscribe_executor(State& a, const SubscribeExecutor& message, const Turn& turn);
void on_executor_update(State& a, const ExecutorUpdate& message, const Turn& turn);
void on_message_to_framework(State& a, const MessageToFramework& message, const Turn& turn);

// Handles the master's request to shut down an executor.
void on_shutdown_executor(State& a, const ShutdownExecutor& message, const Turn& turn);

void handle_executor_reports(State& a, const Turn& turn);
void recover_executor(State& a, const ExecutorAccepted& known, const Turn& turn);
// Must be called when a task of the executor or the executor's process has ended. After the last of
// these, the executor's resources are released and its exit is reported to the master.
void leave_executor(State& a, const CustomExecutors::Exit& exit, const Turn& turn);
// Tells the master which executors have ended.
void send_exited_executors(State& a, const Turn& turn);

}  // namespace meseta::agent
