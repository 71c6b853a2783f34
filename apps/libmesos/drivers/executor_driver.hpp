// An ExecutorDriver is the v0 driver of a custom executor, on top of the v1 executor API.
//
// It finds its agent by the variables of the environment, and subscribes again after a restart of
// the agent. Protobufs cross as bytes. DriverLife has the rules for the status and for callbacks.
// Missing variables and bytes that do not parse end the driver with error().
#pragma once

#include <memory>
#include <string>

#include "libmesos/drivers/driver_life.hpp"

namespace meseta::libmesos {

// All arguments but `data` are protobufs.
class ExecutorListener : public DriverListener {
 public:
  virtual void registered(const std::string& executor_info, const std::string& framework_info,
                          const std::string& agent_info) = 0;
  virtual void reregistered(const std::string& agent_info) = 0;
  virtual void disconnected() = 0;
  virtual void launch_task(const std::string& task_info) = 0;
  virtual void kill_task(const std::string& task_id) = 0;
  virtual void framework_message(const std::string& data) = 0;
  // The driver still sends updates. After the grace period it kills the process group.
  virtual void shutdown() = 0;
};

class ExecutorSession;

class ExecutorDriver {
 public:
  explicit ExecutorDriver(std::shared_ptr<ExecutorListener> listener);
  ~ExecutorDriver();  // As stop().
  ExecutorDriver(const ExecutorDriver&) = delete;
  ExecutorDriver& operator=(const ExecutorDriver&) = delete;

  DriverStatus start();
  // Both wait some seconds at most for the agent to take the last updates. stop() also waits for
  // an agent that restarts.
  DriverStatus stop();
  DriverStatus abort();
  DriverStatus join();

  // The end of a task waits for a connected agent, too, so the process can exit at once after it.
  DriverStatus send_status_update(const std::string& task_status);
  DriverStatus send_framework_message(const std::string& data);

 private:
  std::shared_ptr<ExecutorSession> session_;  // Its threads can outlive the driver.
};

}  // namespace meseta::libmesos
