// LoadFollower is the part of a scheduler policy that follows each task of a load from its
// submission to its end, and tells the census. A derived class decides what is launched.
//
// A lost task counts as ended. If it appears again, it is killed. If the master refuses the
// framework for good, its live tasks count as lost and no more are launched.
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
#include "model/workload/task_terms.hpp"

namespace meseta {

class LoadFollower : public SchedulerPolicy, public Invariants, private Submissions {
 public:
  struct Options {
    std::uint32_t framework = 0;  // Index in the census.
    Duration refuse = seconds(5);
    Placer::Options placer;
    std::optional<Duration> polls_every;  // Interval of additional reconciliations.
    TaskTerms tasks = {};
  };

  // The tasks that wait, with their time until `end`.
  [[nodiscard]] std::vector<Census::Wait> waiting(Time end) const;
  // When the tasks were submitted that are launched, but not known to be running.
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
  // Why a task was not launched at its first opportunity.
  struct Why {
    ClassObstacles obstacles;
    std::optional<Obstacle> main;  // Without: the obstacle on most agents.
  };
  struct Seen {
    std::uint32_t agent_class;
    Obstacle why;
    std::uint32_t agents = 1;
  };
  struct Outlook {
    bool waits = false;    // Tasks wait that can run some day.
    bool tried = true;     // They have had a chance.
    Time next = kTimeMax;  // When act() has something to do.
  };

  // `classes` and `census` must outlive this.
  LoadFollower(Options options, std::unique_ptr<Load> load, AgentClasses& classes, Census& census);

  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] const AgentClasses& classes() const { return classes_; }
  [[nodiscard]] Load& own_load() { return *load_; }
  [[nodiscard]] Placer& placer() { return placer_; }
  [[nodiscard]] Time now() const { return now_; }
  [[nodiscard]] Time start() const { return *start_; }
  [[nodiscard]] Text name(std::uint32_t task) const;
  [[nodiscard]] TaskScript script(std::uint32_t task) const;

  // A callback of the derived class begins with advance() and ends with settle().
  void advance(Time now);
  void settle(Calls& calls);
  // Asks for offers, or for none. `revive`: also clear the filters.
  void want_offers(bool wanted, bool revive, Calls& calls);

  // `priority` is for a task without one of its own.
  [[nodiscard]] Ref<TaskInfo> launch(std::uint32_t task, AgentId agent, Ref<Resources> resources,
                                     std::optional<Priority> priority = {});
  void kill(std::uint32_t task, Calls& calls);  // If it is live.
  // For tasks that no agent sees, in place of their updates. So many `tasks` were submitted
  // together with `task`. They run after `delay`.
  void await_no_update(std::uint32_t task) { tasks_[task].phase = Phase::Running; }
  void count_starts(std::uint32_t task, std::uint32_t tasks, Duration delay);
  void count_never_started(std::uint32_t task, std::uint32_t tasks);
  void count_ends(TaskState state, std::uint32_t tasks);
  void forget(std::uint32_t task);  // It is no longer live. Its end is counted apart.
  [[nodiscard]] Census& census() const { return census_; }
  // The load can submit the task again.
  void hand_back(std::uint32_t task, TaskState state) { load_->ended(task, state, now_, *this); }
  void hand_back_preempted(std::uint32_t task);
  // Whether the task has ended as a victim, and was not submitted since.
  [[nodiscard]] bool preempted(std::uint32_t task) const { return tasks_[task].preempted; }

  // `seen` has the agents that were looked at.
  [[nodiscard]] Why why(std::uint32_t demand, std::span<const Seen> seen) const;
  void explain(std::uint32_t task, std::shared_ptr<const Why> why);

 private:
  enum class Phase : std::uint8_t { None, Waiting, Launched, Running, Over };
  struct Task {
    Time since;
    AgentId agent;
    std::uint32_t attempt = 0;
    std::uint32_t demand = 0;
    std::uint32_t slot = 0;  // Index in live_.
    Phase phase = Phase::None;
    bool killed = false;
    bool preempted = false;
    std::shared_ptr<const Why> why;
  };

  virtual void on_submitted(std::uint32_t task, std::uint32_t demand) = 0;
  virtual void on_withdrawn(std::uint32_t task) = 0;
  virtual void on_ended(std::uint32_t task, AgentId agent, TaskState state, Calls& calls) = 0;
  // A session has begun or ended, so all offers are invalid.
  virtual void on_session() {}
  // Comes at the end of each callback.
  virtual Outlook act(Calls& calls) = 0;
  // Comes before the load begins.
  virtual void on_begin() {}
  // The number of tasks for which this one counts.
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
  WaitBook* wait_book_ = nullptr;  // Null without preemption.
  std::vector<Task> tasks_;
  std::vector<std::uint32_t> live_;  // Launched or running.
  std::optional<Time> start_;
  Time now_;
  Time armed_ = kTimeMax;
  Time next_poll_ = kTimeMax;
  bool waits_ = false;
  bool suppressed_ = false;
  bool refused_ = false;
};

}  // namespace meseta
