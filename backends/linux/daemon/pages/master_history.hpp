// MasterHistory is what pages show of the past of a master: when things happened, which frameworks
// have completed, and which tasks were removed with their agents.
//
// It observes what the master handles and what it wants done. So it knows nothing from before this
// process: for an agent that reregisters with a new master it has the time of that registration.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "api/state_changes.hpp"
#include "backends/linux/daemon/pages/removed_tasks.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/recent.hpp"
#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class MasterHistory final : public Observer {
 public:
  static constexpr std::size_t kEndedTasksMax = 100'000;  // Of all frameworks.
  // It knows so many more ended tasks of a framework than the master keeps, for repeated updates.
  static constexpr std::size_t kSpareEndedTasks = 200;

  // It passes all that it observes on to `next`, and calls `ended` once for each task that ends.
  using Ended = std::function<void(const StatusUpdate&)>;
  MasterHistory(const Master& master, Observer& next, Ended ended)
      : master_(master), next_(next), ended_(std::move(ended)) {}

  void handled(const Handled& what, std::span<const Want> wants) override;

  // From then on it takes the news of the master, from which alone it learns of removed tasks.
  void follow_news(Master& master) { source_ = &master; }
  // As those of the master. The news also have the changes of removed tasks.
  void keep_news(bool wanted) { keeps_news_ = wanted; }
  [[nodiscard]] std::vector<MasterNews> take_news() { return std::exchange(news_, {}); }
  // `reader` gets each event with the master's own news of it.
  using NewsReader =
      std::function<void(const Handled&, std::span<const Want>, std::span<const MasterNews>)>;
  void share_news(NewsReader reader) { news_reader_ = std::move(reader); }

  // Adds each task that has an update to this set, as long as it exists.
  void note_updates_in(std::weak_ptr<std::set<TaskId>> tasks) { updated_ = std::move(tasks); }

  [[nodiscard]] const RemovedTasks& removed() const { return removed_; }
  // `framework` is a record of the master or of completed_frameworks(), not a copy.
  [[nodiscard]] CompletedTasks completed_tasks(const FrameworkRecord& framework) const;

  [[nodiscard]] Time elected() const { return elected_; }

  struct Registration {
    Time first;
    Time latest;    // The same if it has not reregistered.
    Time draining;  // When an operator last asked this master to drain the agent. Zero: never.
  };
  // Null if it has not registered.
  [[nodiscard]] const Registration* agent(AgentId id) const;
  [[nodiscard]] const Registration* framework(FrameworkId id) const;

  using StateChange = api::StateChange;
  // The known states of the task, in order.
  [[nodiscard]] std::span<const StateChange> changes(FrameworkId framework, const Text& task) const;
  // Orders tasks by their launch: later tasks have higher numbers, over all frameworks. They are
  // those of Roster::Entry::generation. 0 if the launch is unknown.
  [[nodiscard]] std::uint32_t launch_of(FrameworkId framework, const Text& task) const;

  // When the task reached that state; null if unknown.
  [[nodiscard]] const Time* reached_at(FrameworkId framework, const Text& task,
                                       TaskState state) const;

  // Null unless the task, which is in this state, is being preempted or has ended by that.
  [[nodiscard]] Ref<PreemptionCause> preemption(FrameworkId framework, const Text& task,
                                                TaskState state) const;

  // The states of a task that has ended in the state `end`.
  [[nodiscard]] TaskHistory history(FrameworkId framework, const Text& task, TaskState end) const;

  // The latest frameworks that have completed, the newest last. The master's options limit their
  // number. All their tasks are in completed_tasks(), with the same numbers as before.
  struct CompletedFramework {
    FrameworkRecord framework;
    Registration registration;
    Time at;
    Recent<CompletedTasks::Numbered> removed;
  };
  [[nodiscard]] const Recent<CompletedFramework>& completed_frameworks() const {
    return completed_frameworks_;
  }

 private:
  struct Known {
    std::vector<StateChange> changes;
    std::uint32_t launch = 0;
    Ref<PreemptionCause> preemption;
  };

  void note_update(const StatusUpdate& status, Time at);
  void note_sent(const Body& message, Time now);
  void note_victim(const KillTask& kill, Time now);
  void note_reported(const RegisterAgent& message);
  // True: the task has ended with this change.
  bool note_state(const TaskId& task, const StateChange& change);
  void note_completed(FrameworkId id, Time now);
  void forget_later(const TaskId& task);
  void forget(const TaskId& task);
  void forget_unshown(Time now);
  void note_record(const Want& want, Time now);

  void read_news(const Handled& what, std::span<const Want> wants);
  // Without a time in `last`, the task has reached that state before.
  [[nodiscard]] RemovedTask removed_task(const StatusUpdate& last, const Ref<TaskInfo>& info) const;
  void note_task_removed(const MasterNews& news);
  void note_unacknowledged(AgentId agent);
  void note_agent_removed(AgentId agent);
  void note_framework_removed(const MasterNews& news, Time now);
  void end_unreachable(AgentId agent, TaskState state, StatusReason reason, Time now);
  void add_ended(RemovedTask task);
  void announce(const RemovedTask& task, const Ref<FrameworkInfo>& owner, TaskState state,
                StatusReason reason, Time now);
  void count_removed();
  void add_removed_tasks(CompletedFramework& completed) const;

  const Master& master_;
  Observer& next_;
  Ended ended_;
  Time elected_;
  std::map<AgentId, Registration> agents_;
  std::map<FrameworkId, Registration> frameworks_;
  Lookup<TaskId, Known> tasks_;
  std::deque<TaskId> ended_tasks_;  // In the order in which `tasks_` forgets them.
  std::size_t ends_unchecked_ = 0;  // Since forget_unshown() has looked at them.
  Recent<CompletedFramework> completed_frameworks_;
  Master* source_ = nullptr;  // Of the news.
  NewsReader news_reader_;
  std::weak_ptr<std::set<TaskId>> updated_;
  bool keeps_news_ = false;
  std::vector<MasterNews> news_;
  RemovedTasks removed_;
  // The ended tasks that the master has on each agent whose removal is being stored.
  std::map<AgentId, std::vector<RemovedTask>> unacknowledged_;
  std::deque<AgentId> deleted_;          // Agents that are being stored as gone or forgotten.
  std::vector<StatusUpdate> uncounted_;  // Ends of removed tasks in the present event.
};

}  // namespace meseta
