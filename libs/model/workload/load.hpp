// Load describes which tasks a framework wants to run, and when. The Runner decides on which agents
// they run.
//
// A load identifies its tasks by numbers, starting at 0. A task that is submitted again keeps its
// number and begins its next attempt. All times are on the framework's clock, and begin() tells the
// load when the run starts.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/task_state.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

// Submissions is the interface through which a load submits tasks to the runner and withdraws them.
class Submissions {
 public:
  // Submits a task that needs demands()[demand]. The task must be new or must have ended.
  virtual void submit(std::uint32_t task, std::uint32_t demand) = 0;
  // Withdraws a waiting task. Has no effect if the task is not waiting.
  virtual void withdraw(std::uint32_t task) = 0;

 protected:
  Submissions() = default;
  Submissions(const Submissions&) = default;
  Submissions& operator=(const Submissions&) = default;
  ~Submissions() = default;
};

class Load {
 public:
  struct Name {
    std::uint32_t task;
    std::uint32_t attempt;
  };

  Load() = default;
  Load(const Load&) = delete;
  Load& operator=(const Load&) = delete;
  virtual ~Load() = default;

  // Returns the distinct demands of the load's tasks. Submissions::submit() refers to them by
  // index.
  [[nodiscard]] virtual const std::vector<Demand>& demands() const = 0;

  virtual void begin(Time start) = 0;
  // Returns the next time at which advance() has work to do, or kTimeMax if there is none until a
  // task ends.
  [[nodiscard]] virtual Time next() const = 0;
  // Makes all submissions and withdrawals that are due by `now`, in order of time.
  virtual void advance(Time now, Submissions& to) = 0;
  // Called when the task has been launched.
  virtual void launched(std::uint32_t task) = 0;
  // Called when the task has ended or was lost. The load may submit the task again, immediately or
  // later.
  virtual void ended(std::uint32_t task, TaskState state, Time now, Submissions& to) = 0;
  // Returns true if the load will submit nothing more unless a task ends.
  [[nodiscard]] virtual bool exhausted() const = 0;

  [[nodiscard]] virtual TaskScript script(std::uint32_t task, std::uint32_t attempt) const = 0;
  [[nodiscard]] virtual Text name(std::uint32_t task, std::uint32_t attempt) const = 0;
  // Returns the hostname of the agent on which the task should be at the start of the run, or an
  // empty string if the task is not pinned. The result stays valid as long as the load exists.
  [[nodiscard]] virtual std::string_view agent(std::uint32_t /*task*/) const { return {}; }
  // Converts a result of name() back into the task number and attempt. Returns nullopt if the name
  // does not belong to this load.
  [[nodiscard]] virtual std::optional<Name> parse(const Text& name) const = 0;
  // Called instead of ended() when the task was preempted.
  virtual void preempted(std::uint32_t task, Time now, Submissions& to) {
    ended(task, TaskState::Lost, now, to);
  }
  // Returns true if the load resubmits a task only during ended() and preempted(). The runner can
  // then forget a task that was not resubmitted during those calls.
  [[nodiscard]] virtual bool resubmits_only_at_once() const { return false; }
  // Returns the number of tasks for which the runner should reserve space in its table. A table
  // that has to grow wastes about as much memory as it uses.
  [[nodiscard]] virtual std::uint32_t tasks_expected() const { return 0; }
};

// Returns a name for a task that has no name of its own, such as `17` for the first attempt of task
// 17 and `17.2` for its third attempt.
[[nodiscard]] Text number_name(std::uint32_t task, std::uint32_t attempt);
[[nodiscard]] std::optional<Load::Name> parse_number_name(const Text& name);

// Returns true if a task in this state was lost through no fault of its own, so that it can be
// submitted again.
constexpr bool is_lost(TaskState state) {
  switch (state) {
    case TaskState::Lost:
    case TaskState::Dropped:
    case TaskState::Unreachable:
    case TaskState::Gone:
    case TaskState::GoneByOperator:
    case TaskState::Unknown:
      return true;
    default:
      return false;
  }
}

}  // namespace meseta
