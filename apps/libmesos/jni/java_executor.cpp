#include "libmesos/jni/java_executor.hpp"

#include <utility>

namespace meseta::libmesos {

ExecutorClasses::ExecutorClasses(Java java)
    : agent_info(java, "SlaveInfo"),
      executor_info(java, "ExecutorInfo"),
      framework_info(java, "FrameworkInfo"),
      task_id(java, "TaskID"),
      task_info(java, "TaskInfo"),
      task_status(java, "TaskStatus") {}

JavaExecutor::JavaExecutor(Java java, jobject driver, std::function<void()> abort)
    : classes_(java),
      callbacks_(
          java,
          {.driver = driver, .kind = "Executor", .field = "executor", .abort = std::move(abort)}),
      registered_(callbacks_.method(
          java, "registered",
          protos_type("ExecutorInfo") + protos_type("FrameworkInfo") + protos_type("SlaveInfo"))),
      reregistered_(callbacks_.method(java, "reregistered", protos_type("SlaveInfo"))),
      disconnected_(callbacks_.method(java, "disconnected", "")),
      launch_task_(callbacks_.method(java, "launchTask", protos_type("TaskInfo"))),
      kill_task_(callbacks_.method(java, "killTask", protos_type("TaskID"))),
      framework_message_(callbacks_.method(java, "frameworkMessage", "[B")),
      shutdown_(callbacks_.method(java, "shutdown", "")),
      error_(callbacks_.method(java, "error", "Ljava/lang/String;")) {}

void JavaExecutor::registered(const std::string& executor_info, const std::string& framework_info,
                              const std::string& agent_info) {
  callbacks_.run([&](Java java, const Call& call) {
    call(registered_, classes_.executor_info.parse(java, executor_info).get(),
         classes_.framework_info.parse(java, framework_info).get(),
         classes_.agent_info.parse(java, agent_info).get());
  });
}

void JavaExecutor::reregistered(const std::string& agent_info) {
  callbacks_.run([&](Java java, const Call& call) {
    call(reregistered_, classes_.agent_info.parse(java, agent_info).get());
  });
}

void JavaExecutor::disconnected() {
  callbacks_.run([&](Java, const Call& call) { call(disconnected_); });
}

void JavaExecutor::launch_task(const std::string& task_info) {
  callbacks_.run([&](Java java, const Call& call) {
    call(launch_task_, classes_.task_info.parse(java, task_info).get());
  });
}

void JavaExecutor::kill_task(const std::string& task_id) {
  callbacks_.run([&](Java java, const Call& call) {
    call(kill_task_, classes_.task_id.parse(java, task_id).get());
  });
}

void JavaExecutor::framework_message(const std::string& data) {
  callbacks_.run(
      [&](Java java, const Call& call) { call(framework_message_, java.byte_array(data).get()); });
}

void JavaExecutor::shutdown() {
  callbacks_.run([&](Java, const Call& call) { call(shutdown_); });
}

void JavaExecutor::error(const std::string& message) {
  callbacks_.run([&](Java java, const Call& call) { call(error_, java.string(message).get()); });
}

}  // namespace meseta::libmesos
