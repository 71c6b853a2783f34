// A JavaExecutor is an ExecutorListener that forwards each callback to a Java object of type
// org.apache.mesos.Executor.
#pragma once

#include <functional>
#include <string>

#include "libmesos/drivers/executor_driver.hpp"
#include "libmesos/jni/java_callbacks.hpp"
#include "libmesos/jni/message_class.hpp"

namespace meseta::libmesos {

struct ExecutorClasses {
  explicit ExecutorClasses(Java java);

  MessageClass agent_info;
  MessageClass executor_info;
  MessageClass framework_info;
  MessageClass task_id;
  MessageClass task_info;
  MessageClass task_status;
};

class JavaExecutor final : public ExecutorListener {
 public:
  static constexpr const char* kDriverClass = "org/apache/mesos/MesosExecutorDriver";

  JavaExecutor(Java java, jobject driver, std::function<void()> abort);
  [[nodiscard]] const ExecutorClasses& classes() const { return classes_; }

  void thread_idle() override { callbacks_.detach(); }
  void thread_ends() override { callbacks_.detach(); }
  void registered(const std::string& executor_info, const std::string& framework_info,
                  const std::string& agent_info) override;
  void reregistered(const std::string& agent_info) override;
  void disconnected() override;
  void launch_task(const std::string& task_info) override;
  void kill_task(const std::string& task_id) override;
  void framework_message(const std::string& data) override;
  void shutdown() override;
  void error(const std::string& message) override;

 private:
  using Call = JavaCallbacks::Call;

  const ExecutorClasses classes_;
  JavaCallbacks callbacks_;
  jmethodID registered_;
  jmethodID reregistered_;
  jmethodID disconnected_;
  jmethodID launch_task_;
  jmethodID kill_task_;
  jmethodID framework_message_;
  jmethodID shutdown_;
  jmethodID error_;
};

}  // namespace meseta::libmesos
