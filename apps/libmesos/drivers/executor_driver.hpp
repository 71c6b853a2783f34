// An ExecutorDriver is the v0 driver of a custom executor, on top of the v1 executor API.
//
// The driver finds its agent through environment variables, and resubscribes after the agent
// restarts. Protobuf messages are passed as serialized bytes. See DriverLife for the rules on the
// status and on callbacks. If a variable is missing or a message cannot be parsed, the driver
// aborts and calls error().
#pragma once

#include <memory>
#include <string>

#include "libmesos/drivers/driver_life.hpp"

namespace meseta::libmesos {

// The callbacks of an executor. All arguments except `data` are serialized protobuf messages.
class ExecutorListener : public DriverListener {
 public:
  virtual void registered(const std::string& executor_info, const std::string& framework_info,
                          const std::string& agent_info) = 0;
  virtual void reregistered(const std::string& agent_info) = 0;
  virtual void disconnected() = 0;
  virtual void launch_task(const std::string& task_info) = 0;
  virtual void kill_task(const std::string& task_id) = 0;
  virtual void framework_message(const std::string& data) = 0;
  // Asks the executor to shut down. The driver continues to send status updates, and kills the
  // process group when the grace period has passed.
  virtual void shutdown() = 0;
};

class ExecutorSession;

class ExecutorDriver {
 public:
  explicit ExecutorDriver(std::shared_ptr<ExecutorListener> listener);
  ~ExecutorDriver();  // Calls stop().
  ExecutorDriver(const ExecutorDriver&) = delete;
  ExecutorDriver& operator=(const ExecutorDriver&) = delete;

  DriverStatus start();
  // stop() and abort() wait at most a few seconds for the agent to receive the last updates. If the
  // agent is restarting, stop() first waits for the agent to return.
  DriverStatus stop();
  DriverStatus abort();
  DriverStatus join();

  // Sends a status update. For a terminal update, this waits up to 5 seconds for a connected agent
  // to acknowledge it, so that the process can exit right after the call.
  DriverStatus send_status_update(const std::string& task_status);
  DriverStatus send_framework_message(const std::string& data);

 private:
  // The session is shared with its threads, which can outlive the driver.
  std::shared_ptr<ExecutorSession> session_;
};

}  // namespace meseta::libmesos
