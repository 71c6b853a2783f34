// TaskFilter selects tasks according to the query parameters of the page /tasks:
//
//     state      `present` (not ended), `ended`, or `waiting` (see task_waits())
//     slave_id   only the tasks on this agent
//     service    only the instances of this service, and tasks with this name or discovery name
//     search     words that must each occur in the task's id, name, state, framework or hostname
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/daemon/pages/page.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class TaskFilter {
 public:
  // The maximum length of the parameter `search`, in bytes.
  static constexpr std::size_t kSearchMax = 256;

  [[nodiscard]] static Result<TaskFilter> of(const HttpRequest& request);

  [[nodiscard]] bool wants_ended() const { return kind_ == Kind::Any || kind_ == Kind::Ended; }
  // Both overloads return true if the task passes the filter. They do not check whether the reader
  // may see the task. The first overload is faster, because it reads as little memory as possible.
  [[nodiscard]] bool matches(const Page& page, const TaskRecord& task) const;
  [[nodiscard]] bool matches(const Page& page, const ShownTask& task) const;
  // Returns true if matches() has to read the TaskInfo of most tasks, so that it is worth
  // prefetching.
  [[nodiscard]] bool reads_names() const { return !service_.empty() || !words_.empty(); }

 private:
  enum class Kind : std::uint8_t { Any, Present, Waiting, Ended };

  [[nodiscard]] bool has_state(TaskState state, bool waiting) const;
  [[nodiscard]] bool has_names(const Page& page, const FrameworkRecord& owner, const TaskInfo& task,
                               TaskState state) const;

  Kind kind_ = Kind::Any;
  std::optional<AgentId> agent_;
  std::string service_;
  std::string instances_;  // The prefix that the task ids of the service's instances have.
  std::vector<std::string> words_;
};

// Returns true if the task counts as waiting: it has not ended, and it either is not running or is
// being preempted.
[[nodiscard]] bool task_waits(const Page& page, const TaskRecord& task);

}  // namespace meseta
