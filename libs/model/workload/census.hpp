// Census is the number of tasks in each state, by framework, as the frameworks know them.
//
//     submitted = pending + withdrawn + running + finished + failed + killed + lost + error
//
// A task is running from its launch until its framework learns of its end. What agents run is in
// model/results/usage.hpp. A task that is lost and submitted again counts as lost and as a new
// task. Reports derive from this class, to get the events that the counters do not keep.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/task_state.hpp"
#include "model/workload/job_book.hpp"
#include "model/workload/obstacle.hpp"
#include "model/workload/wait_book.hpp"

namespace meseta {

class JobHost;
struct TaskInfo;

class Census {
 public:
  struct Counts {
    std::uint64_t submitted = 0;
    std::uint64_t pending = 0;    // Waiting to be launched.
    std::uint64_t withdrawn = 0;  // Not launched, and no longer wanted.
    std::uint64_t running = 0;
    std::uint64_t running_max = 0;  // Largest number at the same time.
    std::uint64_t finished = 0;
    std::uint64_t failed = 0;
    std::uint64_t killed = 0;
    std::uint64_t lost = 0;
    std::uint64_t error = 0;

    [[nodiscard]] std::uint64_t ended() const { return submitted - pending - withdrawn - running; }
  };

  // The master removed the framework or refused it for good.
  struct Removal {
    std::uint32_t framework;
    Text reason;
  };

  // A task that had to wait for an agent. Reported when it is launched or withdrawn.
  struct Wait {
    std::uint32_t framework;
    Text task;
    Duration waited;
    bool launched;
    ClassObstacles obstacles;
    std::uint32_t demand = 0;           // Index in Runner::demands().
    std::optional<Obstacle> main = {};  // Without: the obstacle on most agents.
    std::uint32_t tasks = 1;            // If there are more, `task` is the name of their job.
  };

  // What a framework does with a task that no master has seen yet.
  enum class Wish : std::uint8_t { Submitted, Withdrawn };

  explicit Census(std::uint32_t frameworks)
      : of_(frameworks), busy_of_(frameworks), stuck_of_(frameworks), removed_of_(frameworks) {}
  virtual ~Census() = default;

  void subscribed(std::uint32_t framework, FrameworkId id) { framework_of_[id] = framework; }
  // `tasks` is the number of tasks to which the same has happened.
  void submitted(std::uint32_t framework, std::uint32_t tasks = 1);
  // Without `waited` it is not known when the framework wanted the task.
  void launched(std::uint32_t framework, std::optional<Duration> waited, std::uint32_t tasks = 1);
  void withdrawn(std::uint32_t framework, Duration waited = {});
  void started(std::uint32_t framework, Duration latency, std::uint32_t tasks = 1);
  // A launched task was lost before its framework knew that it was running.
  void never_started(std::uint32_t framework, Duration latency) {
    on_never_start(framework, latency);
  }
  void ended(std::uint32_t framework, TaskState state, std::uint32_t tasks = 1);
  void waited(const Wait& wait) { on_wait(wait); }
  // Whether the census wants wished(). Names cost time, so frameworks ask first.
  [[nodiscard]] bool follows_tasks() const { return follows_tasks_; }
  // In addition to submitted() and withdrawn(). `task` is the name that its launch will have.
  void wished(std::uint32_t framework, const Text& task, Wish wish) {
    on_wish(framework, task, wish);
  }
  // Says whether the framework has, or will have, tasks that can still run.
  void busy(std::uint32_t framework, bool is);
  // Says whether a busy framework has only waiting tasks, and nothing but an offer changes that.
  void stuck(std::uint32_t framework, bool is);
  void removed(std::uint32_t framework, const Text& reason);
  // Where a framework with a trace notes its jobs. The reference stays valid.
  [[nodiscard]] JobBook& jobs(std::uint32_t framework) { return jobs_[framework]; }
  // The same for the waits of a framework whose tasks can be preempted.
  [[nodiscard]] WaitBook& wait_book(std::uint32_t framework) { return wait_books_[framework]; }

  // Where the tasks of a framework run that no agent sees. Null: nowhere, as in a replay.
  void host_jobs(std::uint32_t framework, const std::shared_ptr<JobHost>& host) {
    job_hosts_[framework] = host;
  }
  [[nodiscard]] std::shared_ptr<JobHost> job_host(std::uint32_t framework) const {
    const auto found = job_hosts_.find(framework);
    return found == job_hosts_.end() ? nullptr : found->second.lock();
  }
  // In addition to ended(), if it follows tasks: such a task was launched, but will not start.
  void refused(std::uint32_t framework, const TaskInfo& task, TaskState state) {
    on_refusal(framework, task, state);
  }

  [[nodiscard]] const Counts& total() const { return total_; }
  [[nodiscard]] const Counts& of(std::uint32_t framework) const { return of_[framework]; }
  // No framework is busy, so no state can change any more.
  [[nodiscard]] bool over() const { return busy_ == 0; }
  [[nodiscard]] std::uint32_t busy() const { return busy_; }
  // Tasks wait, and only an offer can change that.
  [[nodiscard]] bool stuck() const { return busy_ > 0 && busy_ == stuck_; }
  // The framework that has or had this id. Null: unknown.
  [[nodiscard]] const std::uint32_t* find(FrameworkId id) const { return framework_of_.find(id); }
  // In the order of the removals, each framework once.
  [[nodiscard]] const std::vector<Removal>& removals() const { return removals_; }
  [[nodiscard]] const std::map<std::uint32_t, JobBook>& jobs() const { return jobs_; }
  [[nodiscard]] const std::map<std::uint32_t, WaitBook>& wait_books() const { return wait_books_; }

 protected:
  Census(const Census&) = default;
  Census& operator=(const Census&) = default;

  void follow_tasks() { follows_tasks_ = true; }

 private:
  // `waited`: from submission to launch. `latency`: from submission until the framework handled
  // RUNNING.
  virtual void on_launch(std::uint32_t /*framework*/, Duration /*waited*/) {}
  virtual void on_withdraw(std::uint32_t /*framework*/, Duration /*waited*/) {}
  virtual void on_start(std::uint32_t /*framework*/, Duration /*latency*/) {}
  virtual void on_never_start(std::uint32_t /*framework*/, Duration /*latency*/) {}
  virtual void on_wait(const Wait& /*wait*/) {}
  virtual void on_wish(std::uint32_t /*framework*/, const Text& /*task*/, Wish /*wish*/) {}
  // In place of on_launch() and on_start(), for several tasks. By default they call these for each.
  virtual void on_launches(std::uint32_t framework, Duration waited, std::uint32_t tasks);
  virtual void on_starts(std::uint32_t framework, Duration latency, std::uint32_t tasks);
  virtual void on_refusal(std::uint32_t /*framework*/, const TaskInfo& /*task*/, TaskState) {}

  template <class Change>
  void change(std::uint32_t framework, Change change) {
    change(total_);
    change(of_[framework]);
  }

  Counts total_;
  std::vector<Counts> of_;
  std::vector<bool> busy_of_;
  std::vector<bool> stuck_of_;
  std::vector<bool> removed_of_;
  std::uint32_t busy_ = 0;   // Number of frameworks.
  std::uint32_t stuck_ = 0;  // Number of frameworks, all of them busy.
  bool follows_tasks_ = false;
  std::vector<Removal> removals_;
  std::map<std::uint32_t, JobBook> jobs_;  // By framework.
  Lookup<FrameworkId, std::uint32_t> framework_of_;
  std::map<std::uint32_t, WaitBook> wait_books_;  // By framework.
  std::map<std::uint32_t, std::weak_ptr<JobHost>> job_hosts_;
};

}  // namespace meseta
