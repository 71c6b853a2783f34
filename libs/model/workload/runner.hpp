// Runner is the built-in scheduler policy for workloads whose tasks start individually. It queues
// the tasks that a Load submits, places them on offered agents, and tracks each task until it ends.
//
//     load --submit--> waiting, by demand --offers--> launched --RUNNING--> running --> ended
//       ^                  | withdraw                     |                    |          |
//       +------------------+------- submitted again, if the load wants it ----+----------+
//
// The runner answers offers immediately, with one Accept for each offer that gets tasks and one
// Decline for all others. It places tasks in order of priority, then of submission. If one task of
// a demand does not fit, the demand's other tasks are skipped, and so are most larger demands (see
// DemandTurns). The work for one message therefore hardly depends on the number of waiting tasks.
// Withdrawals that are due at the same instant happen before tasks are placed.
//
// When no task is waiting, the runner suppresses offers, either always or only once its load is
// exhausted. It revives offers when a demand gets its first waiting task, because its earlier
// filters did not consider that demand. Tasks that no agent class can run wait separately and cause
// no offers. With Options::on_demand, the runner instead requests offers for its waiting tasks (see
// Requests). Tasks whose trace names their agent are placed before all others (see Pinning).
//
// If the master refuses the framework permanently, the framework's live tasks count as lost and no
// more tasks are launched. A lost task counts as ended, and is killed if it reappears.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/scheduler/policy.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/census.hpp"
#include "model/workload/load.hpp"
#include "model/workload/pinning.hpp"
#include "model/workload/requests.hpp"
#include "model/workload/task_preemption_settings.hpp"
#include "model/workload/wait_reasons.hpp"

namespace meseta {

// The state that a Runner keeps for one task. The struct is kept small, because there can be
// millions of tasks.
struct RunnerTask {
  enum class Phase : std::uint8_t { None, Waiting, Launched, Running, Over };

  Time since;               // The time at which the task was submitted.
  std::uint64_t agent = 0;  // The task's AgentId as a 64-bit word. Set when the task is launched.
  // `next` and `previous` link the task into the waiting list of its demand, or into the list of
  // live tasks.
  std::uint32_t next = UINT32_MAX;
  std::uint32_t previous = UINT32_MAX;
  std::uint32_t attempt = 0;
  std::uint32_t demand : 24 = 0;
  Phase phase : 8 = Phase::None;
};
static_assert(sizeof(RunnerTask) == 32);

// RunnerTasks stores a Runner's tasks by task number, in pages. A page is freed when forget() has
// been called for all of its tasks, so memory use is proportional to the number of tasks that exist
// at one time.
class RunnerTasks {
 public:
  // `expected` is the expected number of tasks. It limits the size of the first page, so that a
  // small load uses little memory.
  explicit RunnerTasks(std::uint32_t expected) : expected_(expected) {}

  // Returns the highest task number added so far, plus one.
  [[nodiscard]] std::uint32_t size() const { return size_; }
  // Returns the task with this number, which must have been added and not forgotten.
  [[nodiscard]] RunnerTask& operator[](std::uint32_t task) {
    return pages_[task / kPageSize].tasks[task % kPageSize];
  }
  [[nodiscard]] const RunnerTask& operator[](std::uint32_t task) const {
    return pages_[task / kPageSize].tasks[task % kPageSize];
  }
  // Returns the task with this number, or null if it was never added. The result may also be null
  // for a forgotten task.
  [[nodiscard]] const RunnerTask* find(std::uint32_t task) const {
    return task < size_ && !pages_[task / kPageSize].tasks.empty() ? &(*this)[task] : nullptr;
  }
  // Adds all missing tasks with numbers up to and including `task`.
  void add_up_to(std::uint32_t task);
  void forget(std::uint32_t task);

 private:
  static constexpr std::uint32_t kPageSize = 512;
  struct Page {
    std::vector<RunnerTask> tasks;
    std::uint32_t forgotten = 0;
  };

  std::vector<Page> pages_;
  std::uint32_t size_ = 0;
  std::uint32_t expected_;
};

class Runner final : public SchedulerPolicy, private Submissions {
 public:
  struct Options {
    std::uint32_t framework = 0;  // The framework's index in the census.
    // How long the master withholds resources that the runner declined or left unused.
    Duration refuse = seconds(5);
    // If true, offers are suppressed whenever no task waits. If false, they are suppressed only
    // once the load is also exhausted.
    bool suppress_when_idle = true;
    bool explain_waits = true;  // If true, each task that had to wait is reported to the census.
    std::uint32_t waits_told_max = UINT32_MAX;
    Placer::Options placer;
    Duration kill_grace;
    // If set, the runner makes additional reconciliations at this interval.
    std::optional<Duration> polls_every;
    // The role in which the runner requests offers on demand. If empty, the runner receives
    // ordinary offers.
    Text on_demand;
    Text role = Text("*");
    TaskPreemptionSettings tasks = {};
  };

  // `classes` and `census` must outlive the runner.
  Runner(Options options, std::unique_ptr<Load> load, AgentClasses& classes, Census& census);

  // A description of a waiting task, for reports.
  struct Waiting {
    Text task;
    std::uint32_t demand;  // The index of the task's demand in demands().
    Time since;
    bool hopeless;  // True if no agent class can ever run the task.
    ClassObstacles obstacles;
  };
  // Returns the waiting tasks, ordered by task number.
  [[nodiscard]] std::vector<Waiting> waiting() const;
  // Returns the submission times of the tasks that were launched but are not yet known to be
  // running.
  [[nodiscard]] std::vector<Time> starting() const;
  [[nodiscard]] const std::vector<Demand>& demands() const { return load_->demands(); }
  [[nodiscard]] const Load& load() const { return *load_; }
  [[nodiscard]] const WaitReasons& reasons() const { return reasons_; }

  void started(Time now, Calls& calls) override;
  void subscribed(FrameworkId framework, Time now, Calls& calls) override;
  void disconnected(Time now, Calls& calls) override;
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void prefetch(const Text& task, int step) const override;
  void update(const StatusUpdate& status, Time now, Calls& calls) override;
  void woken(Time now, Calls& calls) override;
  void refused(const Text& message, Time now, Calls& calls) override;
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override;
  [[nodiscard]] std::string unsettled() const override;

 private:
  static constexpr std::uint32_t kNone = UINT32_MAX;
  static constexpr std::size_t kDemandsMax = 1U << 24U;

  using Task = RunnerTask;
  using Phase = Task::Phase;

  // The waiting tasks of one demand.
  struct Queue {
    std::uint32_t first = kNone;
    std::uint32_t last = kNone;
    bool never_fits = false;
    Priority priority = 0;
  };

  // These functions are defined in queue.cpp.
  void submit(std::uint32_t task, std::uint32_t demand) override;
  void withdraw(std::uint32_t task) override;
  [[nodiscard]] bool is_waiting(std::uint32_t task) const;
  void unlink(std::uint32_t task);
  void show_first(std::uint32_t demand);
  void report_wait(std::uint32_t task, bool launched);

  // These functions are defined in pinned_tasks.cpp.
  void settle_pinning(Calls& calls);
  void place_pinned(std::span<const Offer> offers, Calls& calls);

  void step(Time now, Calls& calls);
  void poll(Time now, Calls& calls);
  void settle(Calls& calls);
  void place(std::span<const Offer> offers, Calls& calls);
  void place_copies(std::span<const Offer> offers, Calls& calls);
  void launch(std::uint32_t task, const Offer& offer, Placer::Place place, Accept& into);
  void add_live(std::uint32_t task);
  void drop_live(std::uint32_t task);
  void report_end(std::uint32_t task, TaskState state, Time now);
  void end(std::uint32_t task, const StatusUpdate& status);

  Options options_;
  std::unique_ptr<Load> load_;
  AgentClasses& classes_;
  Census& census_;
  Placer placer_;

  RunnerTasks tasks_;
  std::vector<Queue> queues_;  // The queue of waiting tasks for each demand.
  DemandTurns turns_;
  WaitReasons reasons_;
  std::unique_ptr<Requests> requests_;  // Null unless the runner requests offers on demand.
  // Null except during the initial phase that launches pinned tasks.
  std::unique_ptr<Pinning> pinning_;
  WaitBook* waits_ = nullptr;  // Null if preemption is disabled.
  // The number of waiting tasks, excluding tasks that no agent class can run.
  std::uint64_t waiting_ = 0;
  std::uint64_t live_ = 0;  // The number of tasks that were launched and have not ended.
  // The head of the list of live tasks, which is the task that was launched last.
  std::uint32_t first_live_ = kNone;
  std::uint32_t waits_reported_ = 0;
  Time now_;  // The time of the current callback.
  bool forgets_tasks_;
  bool begun_ = false;
  bool refused_ = false;
  bool suppressed_ = false;
  // True if the queue of a demand was empty and has received a waiting task since the last
  // settle(). With `suppress_when_idle` and no `requests_`, settle() then revives offers.
  bool revive_ = false;
  Time armed_ = kTimeMax;
  Time next_poll_ = kTimeMax;
  // For each offer of the current message, the index of its Accept, or kNone.
  std::vector<std::uint32_t> accept_of_;
};

}  // namespace meseta
