// Load is what a framework wants to run, and when. The Runner decides on which agents.
//
// A load names its tasks by numbers, counted from 0. A task that is submitted again keeps its
// number and begins its next attempt. Times are those of the framework's clock. begin() gives the
// start of the run.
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

// What a load can ask the runner to do.
class Submissions {
 public:
  // The task must be new or terminal.
  virtual void submit(std::uint32_t task, std::uint32_t demand) = 0;
  // Has no effect on a task that is not waiting.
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

  // All different demands. submit() refers to them by index.
  [[nodiscard]] virtual const std::vector<Demand>& demands() const = 0;

  virtual void begin(Time start) = 0;
  // When advance() has something to do. kTimeMax: not before a task ends.
  [[nodiscard]] virtual Time next() const = 0;
  // Submits and withdraws what is due by `now`, in order.
  virtual void advance(Time now, Submissions& to) = 0;
  // The task was launched.
  virtual void launched(std::uint32_t task) = 0;
  // The task has ended or was lost. The load can submit it again, at once or later.
  virtual void ended(std::uint32_t task, TaskState state, Time now, Submissions& to) = 0;
  // Nothing more will be submitted unless a task ends.
  [[nodiscard]] virtual bool exhausted() const = 0;

  [[nodiscard]] virtual TaskScript script(std::uint32_t task, std::uint32_t attempt) const = 0;
  [[nodiscard]] virtual Text name(std::uint32_t task, std::uint32_t attempt) const = 0;
  // The hostname of the agent on which the task begins the run, or empty. It lasts as the load
  // does.
  [[nodiscard]] virtual std::string_view agent(std::uint32_t /*task*/) const { return {}; }
  // The inverse of name(). No value for a name that is not of this load.
  [[nodiscard]] virtual std::optional<Name> parse(const Text& name) const = 0;
  // In place of ended(), for a task that had to make room.
  virtual void preempted(std::uint32_t task, Time now, Submissions& to) {
    ended(task, TaskState::Lost, now, to);
  }
  // Returns true if it submits a task again only within ended() and preempted(). The runner can
  // then forget a task that was not submitted again.
  [[nodiscard]] virtual bool resubmits_only_at_once() const { return false; }
  // For how many tasks a table should have room. One that grows leaves as much memory unused.
  [[nodiscard]] virtual std::uint32_t tasks_expected() const { return 0; }
};

// Names for tasks without a name of their own: `17`, and `17.2` for its third attempt.
[[nodiscard]] Text number_name(std::uint32_t task, std::uint32_t attempt);
[[nodiscard]] std::optional<Load::Name> parse_number_name(const Text& name);

// Whether a task in this state was lost through no fault of its own, so that it can be submitted
// again.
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
