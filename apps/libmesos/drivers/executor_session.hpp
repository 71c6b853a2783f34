// An ExecutorSession is the subscriptions of an ExecutorDriver to its agent, one after the other.
//
// After a loss it tries until the recovery timeout; once if the framework does not checkpoint.
// Then it shuts the executor down. If it has never been subscribed, it fails the driver instead.
//
// All functions are thread-safe. It must be owned by a shared_ptr.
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

  // Blocks until the last subscription has ended.
  void run();
  // Blocks while there are updates, and the agent is expected back.
  void await_agent();
  // Waits some seconds at most for the agent to take what is left, and ends run().
  void finish();

  void update(const std::string& task_status);
  void message(const std::string& data);

 private:
  struct Attempt {
    std::string why;  // It has ended.
    bool subscribed = false;
    bool refused = false;  // Another one would be, too.
  };

  void keep_subscribed(const HttpClient& agent);
  [[nodiscard]] Attempt subscribe(const HttpClient& agent);
  void wait_for_room();
  void fail(const std::string& why);

  // These need the lock.
  void handle(const mesos::v1::executor::Event& event);
  void subscribed(const mesos::v1::executor::Event::Subscribed& event);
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
  bool over_ = false;  // No subscription follows.
};

}  // namespace meseta::libmesos
