// TaskFilter is the choice of tasks that the parameters of the page /tasks make.
//
//     state      present, ended, or waiting: present, and not running or being preempted
//     slave_id   those of this agent
//     service    those with this name or name for discovery, and the instances of this service
//     search     words, each of which is in the id, name, state, framework or hostname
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
  static constexpr std::size_t kSearchMax = 256;  // Bytes.

  [[nodiscard]] static Result<TaskFilter> of(const HttpRequest& request);

  [[nodiscard]] bool wants_ended() const { return kind_ == Kind::Any || kind_ == Kind::Ended; }
  // Neither says whether the reader may see the task. The first reads as little memory as it can.
  [[nodiscard]] bool matches(const Page& page, const TaskRecord& task) const;
  [[nodiscard]] bool matches(const Page& page, const ShownTask& task) const;
  // Whether they read the description of most tasks.
  [[nodiscard]] bool reads_names() const { return !service_.empty() || !words_.empty(); }

 private:
  enum class Kind : std::uint8_t { Any, Present, Waiting, Ended };

  [[nodiscard]] bool has_state(TaskState state, bool waiting) const;
  [[nodiscard]] bool has_names(const Page& page, const FrameworkRecord& owner, const TaskInfo& task,
                               TaskState state) const;

  Kind kind_ = Kind::Any;
  std::optional<AgentId> agent_;
  std::string service_;
  std::string instances_;  // How their ids begin.
  std::vector<std::string> words_;
};

// Whether the task has not ended, and is not running or is being preempted.
[[nodiscard]] bool task_waits(const Page& page, const TaskRecord& task);

}  // namespace meseta
