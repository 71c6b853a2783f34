// Census counts the tasks of each framework by state, as the frameworks themselves see them.
//
//     submitted = pending + withdrawn + running + finished + failed + killed + lost + error
//
// A task counts as running from its launch until its framework learns that it has ended.
// model/results/usage.hpp tracks what really runs on the agents. A task that is lost and submitted
// again counts once as lost and once as a new task. Reports derive from this class to receive the
// individual events, which the counters do not keep.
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
    std::uint64_t pending = 0;  // Tasks that wait to be launched.
    // Tasks that the framework stopped wanting before it launched them.
    std::uint64_t withdrawn = 0;
    std::uint64_t running = 0;
    std::uint64_t running_max = 0;  // The most tasks that were running at the same time.
    std::uint64_t finished = 0;
    std::uint64_t failed = 0;
    std::uint64_t killed = 0;
    std::uint64_t lost = 0;
    std::uint64_t error = 0;

    [[nodiscard]] std::uint64_t ended() const { return submitted - pending - withdrawn - running; }
  };

  // Records that the master removed a framework or refused it permanently.
  struct Removal {
    std::uint32_t framework;
    Text reason;
  };

  // A task that had to wait for an agent. The wait is reported when the task is launched or
  // withdrawn.
  struct Wait {
    std::uint32_t framework;
    Text task;
    Duration waited;
    bool launched;
    ClassObstacles obstacles;
    std::uint32_t demand = 0;  // The index of the task's demand in Runner::demands().
    // The main reason for the wait. If unset, the main reason is the obstacle that applies to the
    // most agents.
    std::optional<Obstacle> main = {};
    // The number of tasks that this entry stands for. If it is above 1, `task` is the name of their
    // job.
    std::uint32_t tasks = 1;
  };

  // What a framework has done with a task that it has not launched, and that no master knows yet.
  enum class Wish : std::uint8_t { Submitted, Withdrawn };

  explicit Census(std::uint32_t frameworks)
      : counts_of_(frameworks),
        busy_of_(frameworks),
        stuck_of_(frameworks),
        removed_of_(frameworks) {}
  virtual ~Census() = default;

  void subscribed(std::uint32_t framework, FrameworkId id) { framework_of_[id] = framework; }
  // In this function and the following ones, `tasks` is the number of tasks that the call applies
  // to.
  void submitted(std::uint32_t framework, std::uint32_t tasks = 1);
  // `waited` is the time from submission to launch, or nullopt if the submission time is unknown.
  void launched(std::uint32_t framework, std::optional<Duration> waited, std::uint32_t tasks = 1);
  void withdrawn(std::uint32_t framework, Duration waited = {});
  void started(std::uint32_t framework, Duration latency, std::uint32_t tasks = 1);
  // Records that a launched task was lost before its framework learned that it was running.
  void never_started(std::uint32_t framework, Duration latency) {
    on_never_start(framework, latency);
  }
  void ended(std::uint32_t framework, TaskState state, std::uint32_t tasks = 1);
  void waited(const Wait& wait) { on_wait(wait); }
  // Returns true if the census wants calls of wished(). Frameworks check this first, because
  // building task names takes time.
  [[nodiscard]] bool follows_tasks() const { return follows_tasks_; }
  // Reports by name that a task was submitted or withdrawn. Call this in addition to submitted() or
  // withdrawn(). `task` is the name under which the task would be launched.
  void wished(std::uint32_t framework, const Text& task, Wish wish) {
    on_wish(framework, task, wish);
  }
  // Records whether the framework is busy, which means that it has or will have tasks that can
  // still run.
  void busy(std::uint32_t framework, bool is);
  // Records whether a busy framework is stuck, which means that all its tasks are waiting and only
  // an offer can change that.
  void stuck(std::uint32_t framework, bool is);
  void removed(std::uint32_t framework, const Text& reason);
  // Returns the JobBook in which a framework that replays a trace records its jobs. The reference
  // stays valid as long as the census.
  [[nodiscard]] JobBook& jobs(std::uint32_t framework) { return jobs_[framework]; }
  // Returns the WaitBook in which a framework records the waits of tasks that can be preempted. The
  // reference stays valid as long as the census.
  [[nodiscard]] WaitBook& wait_book(std::uint32_t framework) { return wait_books_[framework]; }

  // Sets the JobHost that runs those tasks of the framework that are not launched on agents.
  // job_host() returns null if there is no host, as in a history replay.
  void host_jobs(std::uint32_t framework, const std::shared_ptr<JobHost>& host) {
    job_hosts_[framework] = host;
  }
  [[nodiscard]] std::shared_ptr<JobHost> job_host(std::uint32_t framework) const {
    const auto found = job_hosts_.find(framework);
    return found == job_hosts_.end() ? nullptr : found->second.lock();
  }
  // Reports that the master refused a launched task that would have run on the JobHost. Call this
  // in addition to ended(), and only if follows_tasks() is true.
  void refused(std::uint32_t framework, const TaskInfo& task, TaskState state) {
    on_refusal(framework, task, state);
  }

  [[nodiscard]] const Counts& total() const { return total_; }
  [[nodiscard]] const Counts& of(std::uint32_t framework) const { return counts_of_[framework]; }
  // Returns true if no framework is busy, so that no task can change its state any more.
  [[nodiscard]] bool over() const { return busy_ == 0; }
  [[nodiscard]] std::uint32_t busy() const { return busy_; }
  // Returns true if tasks are waiting and every busy framework needs an offer to make progress.
  [[nodiscard]] bool stuck() const { return busy_ > 0 && busy_ == stuck_; }
  // Returns a pointer to the index of the framework that has or had this id, or null if the id is
  // unknown.
  [[nodiscard]] const std::uint32_t* find(FrameworkId id) const { return framework_of_.find(id); }
  // Returns the removed frameworks in the order of their removal. Each framework appears at most
  // once.
  [[nodiscard]] const std::vector<Removal>& removals() const { return removals_; }
  [[nodiscard]] const std::map<std::uint32_t, JobBook>& jobs() const { return jobs_; }
  [[nodiscard]] const std::map<std::uint32_t, WaitBook>& wait_books() const { return wait_books_; }

 protected:
  Census(const Census&) = default;
  Census& operator=(const Census&) = default;

  void follow_tasks() { follows_tasks_ = true; }

 private:
  // Hooks through which a derived class receives individual events. `waited` is the time from
  // submission to launch. `latency` is the time from submission until the framework handled the
  // RUNNING update.
  virtual void on_launch(std::uint32_t /*framework*/, Duration /*waited*/) {}
  virtual void on_withdraw(std::uint32_t /*framework*/, Duration /*waited*/) {}
  virtual void on_start(std::uint32_t /*framework*/, Duration /*latency*/) {}
  virtual void on_never_start(std::uint32_t /*framework*/, Duration /*latency*/) {}
  virtual void on_wait(const Wait& /*wait*/) {}
  virtual void on_wish(std::uint32_t /*framework*/, const Text& /*task*/, Wish /*wish*/) {}
  // These hooks replace on_launch() and on_start() when an event applies to several tasks. By
  // default they call on_launch() or on_start() once for each task.
  virtual void on_launches(std::uint32_t framework, Duration waited, std::uint32_t tasks);
  virtual void on_starts(std::uint32_t framework, Duration latency, std::uint32_t tasks);
  virtual void on_refusal(std::uint32_t /*framework*/, const TaskInfo& /*task*/, TaskState) {}

  template <class Change>
  void change(std::uint32_t framework, Change change) {
    change(total_);
    change(counts_of_[framework]);
  }

  Counts total_;
  std::vector<Counts> counts_of_;
  std::vector<bool> busy_of_;
  std::vector<bool> stuck_of_;
  std::vector<bool> removed_of_;
  std::uint32_t busy_ = 0;  // The number of busy frameworks.
  // The number of stuck frameworks. A stuck framework also counts as busy.
  std::uint32_t stuck_ = 0;
  bool follows_tasks_ = false;
  std::vector<Removal> removals_;
  std::map<std::uint32_t, JobBook> jobs_;  // The JobBook of each framework, by framework index.
  Lookup<FrameworkId, std::uint32_t> framework_of_;
  // The WaitBook of each framework, by framework index.
  std::map<std::uint32_t, WaitBook> wait_books_;
  std::map<std::uint32_t, std::weak_ptr<JobHost>> job_hosts_;
};

}  // namespace meseta
