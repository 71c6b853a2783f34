// An ExecutorSession keeps an ExecutorDriver subscribed to its agent.
//
// When the subscription is lost, the session tries to resubscribe until the recovery timeout
// expires, or only once if the framework does not checkpoint. If that fails, the session shuts the
// executor down, or fails the driver if no subscription has ever succeeded.
//
// All functions are thread-safe. The session must be owned by a shared_ptr.
#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <string>

#include "backends/linux/io/client/api_stream.hpp"
#include "libmesos/drivers/executor_backlog.hpp"
#include "libmesos/drivers/executor_driver.hpp"

namespace meseta::libmesos {

class ExecutorSession : public std::enable_shared_from_this<ExecutorSession> {
 public:
  explicit ExecutorSession(std::shared_ptr<ExecutorListener> listener);

  [[nodiscard]] DriverLife& life() const { return *life_; }

  // Subscribes to the agent, and again after each disconnection. Blocks until the last subscription
  // has ended.
  void run();
  // Blocks while the backlog is not empty and the session is still trying to reconnect to the
  // agent.
  void await_agent();
  // Waits at most a few seconds for the agent to receive the remaining updates and messages, and
  // then makes run() return.
  void finish();

  void update(const std::string& task_status);
  void message(const std::string& data);

 private:
  struct Attempt {
    std::string why;  // The reason why the attempt ended.
    bool subscribed = false;
    // True if the agent refused the subscription, so that a retry would also fail.
    bool refused = false;
  };

  void maintain_subscription(const HttpClient& agent);
  [[nodiscard]] Attempt subscribe(const HttpClient& agent);
  void wait_for_room();
  void fail(const std::string& why);

  // The caller of the following functions must hold `mutex_`.
  void handle(const mesos::v1::executor::Event& event);
  void on_subscribed(const mesos::v1::executor::Event::Subscribed& event);
  void refuse_group(const mesos::v1::TaskGroupInfo& group);
  void shut_down();
  void flush();
  void call_back(void (ExecutorListener::*callback)(const std::string&), std::string bytes);

  const std::shared_ptr<ExecutorListener> listener_;
  const std::shared_ptr<DriverLife> life_;
  const Result<ExecutorEnvironment> environment_;

  std::mutex mutex_;
  std::condition_variable changed_;
  ExecutorBacklog backlog_;
  std::shared_ptr<ApiStream> stream_;
  bool connected_ = false;
  bool registered_ = false;
  bool shutting_down_ = false;
  bool has_ended_ = false;  // True once the session has ended and will not subscribe again.
};

}  // namespace meseta::libmesos
