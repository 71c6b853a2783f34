// MasterHistory records the past events that a master's pages show: when things happened, which
// frameworks have completed, and which tasks were removed together with their agents.
//
// It observes the events that the master handles and the actions that the master requests. So it
// knows nothing from before this process started. For example, if an agent reregisters with a new
// master, the time of that reregistration counts as its registration time.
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
  // The maximum number of ended tasks whose state changes are remembered, over all frameworks.
  static constexpr std::size_t kEndedTasksMax = 100'000;
  // For each framework, the history remembers this many more ended tasks than the master keeps, so
  // that it recognizes repeated updates.
  static constexpr std::size_t kSpareEndedTasks = 200;

  // The constructor's callback `ended` is called exactly once for each task that ends. Every
  // observed event is also passed on to `next`.
  using Ended = std::function<void(const StatusUpdate&)>;
  MasterHistory(const Master& master, Observer& next, Ended ended)
      : master_(master), next_(next), ended_(std::move(ended)) {}

  void handled(const Handled& what, std::span<const Want> wants) override;

  // Makes the history consume the master's news (MasterNews) after each event. The news are its
  // only source of information about tasks that were removed with their agents.
  void follow_news(Master& master) { source_ = &master; }
  // These work like the Master's functions of the same names. The news that take_news() returns
  // also include the state changes of tasks that were removed with their agents.
  void keep_news(bool wanted) { keeps_news_ = wanted; }
  [[nodiscard]] std::vector<MasterNews> take_news() { return std::exchange(news_, {}); }
  // share_news() sets a function that is called for each handled event, with the news that the
  // master itself has produced for that event.
  using NewsReader =
      std::function<void(const Handled&, std::span<const Want>, std::span<const MasterNews>)>;
  void share_news(NewsReader reader) { news_reader_ = std::move(reader); }

  // From this call on, adds the id of each task that gets a status update to `tasks`, for as long
  // as that set exists.
  void track_updates_in(std::weak_ptr<std::set<TaskId>> tasks) { updated_ = std::move(tasks); }

  [[nodiscard]] const RemovedTasks& removed() const { return removed_; }
  // Returns the framework's completed tasks. `framework` must be a record in the master's table or
  // in completed_frameworks(), not a copy, because it is identified by its address.
  [[nodiscard]] CompletedTasks completed_tasks(const FrameworkRecord& framework) const;

  [[nodiscard]] Time elected() const { return elected_; }

  struct Registration {
    Time first;
    // The time of the latest registration. It equals `first` if there has been no reregistration.
    Time latest;
    // The time at which an operator last asked this master to drain the agent. Zero if that never
    // happened.
    Time draining;
  };
  // These return the registration times of an agent or framework, or null if it has not registered
  // with this master.
  [[nodiscard]] const Registration* agent(AgentId id) const;
  [[nodiscard]] const Registration* framework(FrameworkId id) const;

  using StateChange = api::StateChange;
  // Returns the known state changes of the task, the oldest first.
  [[nodiscard]] std::span<const StateChange> changes(FrameworkId framework, const Text& task) const;
  // Returns the task's launch number, which is its Roster::Entry::generation, or 0 if the launch is
  // unknown. Tasks that were launched later have higher numbers, across all frameworks.
  [[nodiscard]] std::uint32_t launch_of(FrameworkId framework, const Text& task) const;

  // Returns the time at which the task reached `state`, or null if that time is unknown.
  [[nodiscard]] const Time* reached_at(FrameworkId framework, const Text& task,
                                       TaskState state) const;

  // Returns the cause of the preemption if the task, which is currently in `state`, is being
  // preempted or has ended by preemption. Returns null otherwise.
  [[nodiscard]] Ref<PreemptionCause> preemption(FrameworkId framework, const Text& task,
                                                TaskState state) const;

  // Returns the sequence of states of a task that has ended in the state `end`.
  [[nodiscard]] TaskHistory history(FrameworkId framework, const Text& task, TaskState end) const;

  // A framework that has completed. The history keeps the most recent ones, the newest last, up to
  // the limit in the master's options. completed_tasks() returns all tasks of such a framework,
  // with the same sequence numbers that they had before it completed.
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
  struct TaskEntry {
    std::vector<StateChange> changes;
    std::uint32_t launch = 0;
    Ref<PreemptionCause> preemption;
  };

  void record_update(const StatusUpdate& status, Time at);
  void record_sent(const Body& message, Time now);
  void record_victim(const KillTask& kill, Time now);
  void record_reported(const RegisterAgent& message);
  // Records a state change of the task. Returns true if the change puts the task into a terminal
  // state that was not recorded for it before.
  bool record_state(const TaskId& task, const StateChange& change);
  void record_completed(FrameworkId id, Time now);
  void forget_later(const TaskId& task);
  void forget(const TaskId& task);
  void forget_unshown(Time now);
  void on_registry_record(const Want& want, Time now);

  void read_news(const Handled& what, std::span<const Want> wants);
  // Builds the record of a removed task from its `last` update. If `last` has no timestamp, the
  // task reached that state earlier, and the change that was recorded then is used.
  [[nodiscard]] RemovedTask removed_task(const StatusUpdate& last, const Ref<TaskInfo>& info) const;
  void on_task_removed(const MasterNews& change);
  void record_unacknowledged(AgentId agent);
  void on_agent_removed(AgentId agent);
  void on_framework_removed(const MasterNews& change, Time now);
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
  Lookup<TaskId, TaskEntry> tasks_;
  // The ended tasks, in the order in which they will be erased from `tasks_`.
  std::deque<TaskId> ended_tasks_;
  // The number of tasks that have ended since forget_unshown() last scanned `ended_tasks_`.
  std::size_t ends_unchecked_ = 0;
  Recent<CompletedFramework> completed_frameworks_;
  // The master from which this history takes MasterNews, the records of changes to agents,
  // frameworks and tasks. The pointer is null until follow_news() is called.
  Master* source_ = nullptr;
  NewsReader news_reader_;
  std::weak_ptr<std::set<TaskId>> updated_;
  bool keeps_news_ = false;
  std::vector<MasterNews> news_;
  RemovedTasks removed_;
  // For each agent whose removal is being written to the registry, the tasks on it that have ended
  // but are not acknowledged yet.
  std::map<AgentId, std::vector<RemovedTask>> unacknowledged_;
  // The agents that are being recorded in the registry as gone or forgotten.
  std::deque<AgentId> deleted_;
  // The terminal updates of removed tasks that arose during the current event, and that
  // count_removed() has yet to count.
  std::vector<StatusUpdate> uncounted_;
};

}  // namespace meseta
