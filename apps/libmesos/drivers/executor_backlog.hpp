// An ExecutorBacklog holds what an executor still has to send, or may have to resend, to its agent.
//
// A status update is kept until it is acknowledged, a message until it is sent, and a task until
// one of its updates is acknowledged. The class is not thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "libmesos/drivers/executor_environment.hpp"
#include "mesos/v1/executor/executor.pb.h"

namespace meseta::libmesos {

class ExecutorBacklog {
 public:
  // The maximum size of one call. It leaves a margin below the 64 MiB that an agent accepts.
  static constexpr std::size_t kCallBytesMax = 60U << 20U;
  static constexpr std::size_t kBytesMax = 256U << 20U;

  explicit ExecutorBacklog(const ExecutorEnvironment& environment);

  void add_task(const mesos::v1::TaskInfo& task);
  // Fills in the uuid, timestamp, source and ids of `status`, queues the update, and returns its
  // uuid.
  [[nodiscard]] Result<std::string> add_update(mesos::v1::TaskStatus status);
  [[nodiscard]] Result<void> add_message(const std::string& data);
  void acknowledge(const std::string& uuid);

  // Returns the serialized SUBSCRIBE call, which lists the unacknowledged tasks and updates.
  // Updates that do not fit into the call are queued to be sent again.
  [[nodiscard]] std::string subscribe_call();
  [[nodiscard]] std::vector<std::string> take_unsent();

  [[nodiscard]] bool has(const std::string& uuid) const;
  [[nodiscard]] bool empty() const { return sent_.empty() && unsent_.empty(); }

 private:
  using Call = mesos::v1::executor::Call;

  [[nodiscard]] Result<void> add(Call call);

  Call call_template_;  // A template for calls, in which only the framework id and the executor id
                        // are set.
  std::string agent_;
  std::map<std::string, mesos::v1::TaskInfo> tasks_;
  std::deque<Call> sent_;
  std::deque<Call> unsent_;
  std::size_t bytes_ = 0;
};

[[nodiscard]] bool ends_task(const mesos::v1::TaskStatus& status);

}  // namespace meseta::libmesos
