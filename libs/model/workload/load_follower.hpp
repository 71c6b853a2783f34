// LoadFollower is a base class for scheduler policies. It tracks each task of a Load from
// submission to its end, and reports to the Census. The derived class decides which tasks to
// launch.
//
// A lost task counts as ended, and is killed if it reappears. If the master refuses the framework
// permanently, the framework's live tasks count as lost and no more tasks are launched.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/scheduler/policy.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/census.hpp"
#include "model/workload/invariants.hpp"
#include "model/workload/load.hpp"
#include "model/workload/placer.hpp"
#include "model/workload/task_preemption_settings.hpp"

namespace meseta {

class LoadFollower : public SchedulerPolicy, public Invariants, private Submissions {
 public:
  struct Options {
    std::uint32_t framework = 0;  // The framework's index in the census.
    Duration refuse = seconds(5);
    Placer::Options placer;
    // If set, the framework makes additional reconciliations at this interval.
    std::optional<Duration> polls_every;
    TaskPreemptionSettings tasks = {};
  };

  // Returns the tasks that are still waiting, with their waiting times measured until `end`.
  [[nodiscard]] std::vector<Census::Wait> waiting(Time end) const;
  // Returns the submission times of the tasks that were launched but are not yet known to be
  // running.
  [[nodiscard]] std::vector<Time> starting() const;
  [[nodiscard]] const std::vector<Demand>& demands() const { return load_->demands(); }
  [[nodiscard]] const Load& load() const { return *load_; }

  void started(Time now, Calls& calls) final;
  void subscribed(FrameworkId framework, Time now, Calls& calls) final;
  void disconnected(Time now, Calls& calls) final;
  void update(const StatusUpdate& status, Time now, Calls& calls) final;
  void woken(Time now, Calls& calls) final;
  void refused(const Text& message, Time now, Calls& calls) final;
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const final;
  [[nodiscard]] std::string unsettled() const final;

 protected:
  // The reasons why a task was not launched at its first opportunity.
  struct Why {
    ClassObstacles obstacles;
    // The main reason. If unset, the main reason is the obstacle that applies to the most agents.
    std::optional<Obstacle> main;
  };
  struct Seen {
    std::uint32_t agent_class;
    Obstacle why;
    std::uint32_t agents = 1;
  };
  struct Outlook {
    bool waits = false;    // True if there are waiting tasks that can eventually run.
    bool tried = true;     // True if the waiting tasks have had a chance to start.
    Time next = kTimeMax;  // The next time at which act() has work to do.
  };

  // `classes` and `census` must outlive this object.
  LoadFollower(Options options, std::unique_ptr<Load> load, AgentClasses& classes, Census& census);

  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] const AgentClasses& classes() const { return classes_; }
  [[nodiscard]] Load& own_load() { return *load_; }
  [[nodiscard]] Placer& placer() { return placer_; }
  [[nodiscard]] Time now() const { return now_; }
  [[nodiscard]] Time start() const { return *start_; }
  [[nodiscard]] Text name(std::uint32_t task) const;
  [[nodiscard]] TaskScript script(std::uint32_t task) const;

  // Each SchedulerPolicy callback in the derived class must call advance() first and settle() last.
  void advance(Time now);
  void settle(Calls& calls);
  // Revives or suppresses offers, depending on `wanted`. If `revive` is true, wanted offers are
  // revived even if they were not suppressed, which clears the filters.
  void want_offers(bool wanted, bool revive, Calls& calls);

  // Marks the task as launched on `agent`, and returns its TaskInfo. `priority` applies only if the
  // task's demand has no priority.
  [[nodiscard]] Ref<TaskInfo> launch(std::uint32_t task, AgentId agent, Ref<Resources> resources,
                                     std::optional<Priority> priority = {});
  // Kills the task if it was launched and has not ended.
  void kill(std::uint32_t task, Calls& calls);
  // The following functions take the place of status updates for tasks that are never sent to an
  // agent. `tasks` is a number of tasks that were submitted together with `task`, and `delay` is
  // the time until they run.
  void await_no_update(std::uint32_t task) { tasks_[task].phase = Phase::Running; }
  void count_starts(std::uint32_t task, std::uint32_t tasks, Duration delay);
  void count_never_started(std::uint32_t task, std::uint32_t tasks);
  void count_ends(TaskState state, std::uint32_t tasks);
  // Removes the task from the live tasks without counting its end. The caller must call
  // count_ends() separately.
  void forget(std::uint32_t task);
  [[nodiscard]] Census& census() const { return census_; }
  // Tells the load that the task has ended in `state`. The load may then submit the task again.
  void hand_back(std::uint32_t task, TaskState state) { load_->ended(task, state, now_, *this); }
  void hand_back_preempted(std::uint32_t task);
  // Returns true if the task ended by preemption and has not been submitted again since.
  [[nodiscard]] bool preempted(std::uint32_t task) const { return tasks_[task].preempted; }

  // Returns the reasons why a task of this demand waits. `seen` holds the obstacles found on the
  // agents that were examined.
  [[nodiscard]] Why why(std::uint32_t demand, std::span<const Seen> seen) const;
  void explain(std::uint32_t task, std::shared_ptr<const Why> why);

 private:
  enum class Phase : std::uint8_t { None, Waiting, Launched, Running, Ended };
  struct Task {
    Time since;
    AgentId agent;
    std::uint32_t attempt = 0;
    std::uint32_t demand = 0;
    std::uint32_t slot = 0;  // The task's index in `live_`.
    Phase phase = Phase::None;
    bool killed = false;
    bool preempted = false;
    std::shared_ptr<const Why> why;
  };

  virtual void on_submitted(std::uint32_t task, std::uint32_t demand) = 0;
  virtual void on_withdrawn(std::uint32_t task) = 0;
  virtual void on_ended(std::uint32_t task, AgentId agent, TaskState state, Calls& calls) = 0;
  // Called when a session with the master begins or ends, which invalidates all offers.
  virtual void on_session() {}
  // Called by settle() at the end of each callback, to let the derived class launch tasks.
  virtual Outlook act(Calls& calls) = 0;
  // Called once, before Load::begin().
  virtual void on_begin() {}
  // Returns the number of real tasks that this task of the load stands for.
  [[nodiscard]] virtual std::uint32_t copies_of(std::uint32_t /*task*/) const { return 1; }

  void submit(std::uint32_t task, std::uint32_t demand) final;
  void withdraw(std::uint32_t task) final;
  void end(std::uint32_t task, TaskState state);
  [[nodiscard]] Census::Wait wait_of(std::uint32_t task, Time until, bool launched) const;

  Options options_;
  std::unique_ptr<Load> load_;
  AgentClasses& classes_;
  Census& census_;
  Placer placer_;
  WaitBook* wait_book_ = nullptr;  // Null if preemption is disabled.
  std::vector<Task> tasks_;
  std::vector<std::uint32_t> live_;  // The tasks that were launched and have not ended.
  std::optional<Time> start_;
  Time now_;
  Time armed_ = kTimeMax;
  Time next_poll_ = kTimeMax;
  bool waits_ = false;
  bool suppressed_ = false;
  bool refused_ = false;
};

}  // namespace meseta
