// HostedExecutors is the list of executors on an agent, with the number of tasks of each executor.
//
// An executor exists from its first task until its last task ends, and the master is then notified.
// The process of a custom executor is counted like one more task. Most tasks are commands without
// an executor, so the list is short and is searched linearly.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "engine/event/operation_messages.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

class HostedExecutors {
 public:
  [[nodiscard]] bool there(FrameworkId framework, const Text& name) const {
    return find(framework, name) != executors_.size();
  }

  // Increments the executor's task count. Returns true if this is its first task, which adds the
  // executor to the list.
  bool enter(FrameworkId framework, const Ref<ExecutorInfo>& executor);
  // Decrements the executor's task count. Returns true if this was its last task, which ends the
  // executor.
  bool leave(FrameworkId framework, const Text& name, std::int32_t status);
  // Must be called when the master expects the executor to start, but the executor's first task was
  // dropped. If the executor is not in the list, it is recorded as having exited.
  void miss(FrameworkId framework, const Ref<ExecutorInfo>& executor);
  // Returns the executors that have ended since the previous call.
  [[nodiscard]] std::vector<ExitedExecutor> take_exited() { return std::exchange(exited_, {}); }

  [[nodiscard]] std::vector<RegisterAgent::Hosted> list() const;

 private:
  struct Entry {
    FrameworkId framework;
    Ref<ExecutorInfo> info;
    std::uint32_t tasks = 0;
  };

  // Returns the executor's index in executors_, or executors_.size() if it is not found.
  [[nodiscard]] std::size_t find(FrameworkId framework, const Text& name) const;

  std::vector<Entry> executors_;  // The executors, in the order in which they started.
  std::vector<ExitedExecutor> exited_;
};

}  // namespace meseta
