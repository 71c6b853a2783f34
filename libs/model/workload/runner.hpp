// Runner is the scheduler policy of all workloads. It queues the tasks that a load submits, places
// them on offered agents and follows each task to its end.
//
//     load --submit--> waiting, by demand --offers--> launched --RUNNING--> running --> ended
//       ^                  | withdraw                     |                    |          |
//       +------------------+------- submitted again, if the load wants it ----+----------+
//
// It answers offers at once: one Accept for each offer that gets tasks, one Decline for the others.
// It places tasks by priority, then by submission. If a demand finds no place, its other tasks are
// not tried, and neither are most demands that need more (see DemandTurns). So the cost of a
// message hardly depends on what waits. At the same instant, tasks are withdrawn before others are
// placed.
//
// When no task waits, the runner suppresses offers, either always or only once its load is
// exhausted. It revives when a demand begins to wait, because its earlier filters did not consider
// that demand. Tasks that are too large for every class of agents wait separately and cause no
// offers. On demand it asks for what waits instead (see Requests). Tasks whose trace names
// their agent come before all others (see Pinning).
//
// If the master refuses the framework for good, its live tasks count as lost and no more are
// launched. A lost task counts as ended. If it appears again after a new attempt was submitted, it
// is killed.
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
#include "model/workload/task_terms.hpp"
#include "model/workload/wait_reasons.hpp"

namespace meseta {

// What a Runner knows of one task. It is small, as there can be millions.
struct RunnerTask {
  enum class Phase : std::uint8_t { None, Waiting, Launched, Running, Over };

  Time since;                       // Time of its submission.
  std::uint64_t agent = 0;          // The AgentId as a word, once launched.
  std::uint32_t next = UINT32_MAX;  // Links the waiting tasks of one demand, or all live tasks.
  std::uint32_t previous = UINT32_MAX;
  std::uint32_t attempt = 0;
  std::uint32_t demand : 24 = 0;
  Phase phase : 8 = Phase::None;
};
static_assert(sizeof(RunnerTask) == 32);

// RunnerTasks has the tasks of a Runner by their numbers, in pages. It frees a page when all its
// tasks are forgotten, so its memory follows the tasks that exist at once.
class RunnerTasks {
 public:
  // A load with `expected` tasks gets no larger first page than it needs.
  explicit RunnerTasks(std::uint32_t expected) : expected_(expected) {}

  // Returns one more than the highest number so far.
  [[nodiscard]] std::uint32_t size() const { return size_; }
  // The task must have been added, and not forgotten.
  [[nodiscard]] RunnerTask& operator[](std::uint32_t task) {
    return pages_[task / kPage].tasks[task % kPage];
  }
  [[nodiscard]] const RunnerTask& operator[](std::uint32_t task) const {
    return pages_[task / kPage].tasks[task % kPage];
  }
  // Returns null for a number that is too high, and can return null for a forgotten task.
  [[nodiscard]] const RunnerTask* find(std::uint32_t task) const {
    return task < size_ && !pages_[task / kPage].tasks.empty() ? &(*this)[task] : nullptr;
  }
  // Adds the tasks up to this number that are missing.
  void add_up_to(std::uint32_t task);
  void forget(std::uint32_t task);

 private:
  static constexpr std::uint32_t kPage = 512;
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
    std::uint32_t framework = 0;     // Index in the census.
    Duration refuse = seconds(5);    // Filter for declined and unused resources.
    bool suppress_when_idle = true;  // If false: only once the load is exhausted.
    bool explain_waits = true;       // Report each task that had to wait to the census.
    std::uint32_t waits_told_max = UINT32_MAX;
    Placer::Options placer;
    Duration kill_grace;
    std::optional<Duration> polls_every;  // Interval of additional reconciliations.
    Text on_demand;  // The role in which it is offered on demand. Empty: all offers.
    Text role = Text("*");
    TaskTerms tasks = {};
  };

  // `classes` and `census` must outlive the runner.
  Runner(Options options, std::unique_ptr<Load> load, AgentClasses& classes, Census& census);

  // A waiting task.
  struct Waiting {
    Text task;
    std::uint32_t demand;  // Index in demands().
    Time since;
    bool hopeless;  // Too large for every class of agents.
    ClassObstacles obstacles;
  };
  [[nodiscard]] std::vector<Waiting> waiting() const;  // Ordered by task number.
  // When the tasks were submitted that are launched, but not known to be running.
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
    bool hopeless = false;
    Priority priority = 0;
  };

  // queue.cpp
  void submit(std::uint32_t task, std::uint32_t demand) override;
  void withdraw(std::uint32_t task) override;
  [[nodiscard]] bool is_waiting(std::uint32_t task) const;
  void unlink(std::uint32_t task);
  void show_first(std::uint32_t demand);
  void tell_wait(std::uint32_t task, bool launched);

  // pinned_tasks.cpp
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
  void tell_end(std::uint32_t task, TaskState state, Time now);
  void end(std::uint32_t task, const StatusUpdate& status);

  Options options_;
  std::unique_ptr<Load> load_;
  AgentClasses& classes_;
  Census& census_;
  Placer placer_;

  RunnerTasks tasks_;
  std::vector<Queue> queues_;  // By demand.
  DemandTurns turns_;
  WaitReasons reasons_;
  std::unique_ptr<Requests> requests_;  // Null unless it is offered on demand.
  std::unique_ptr<Pinning> pinning_;    // Null unless pinned tasks are being launched.
  WaitBook* waits_ = nullptr;           // Null without preemption.
  std::uint64_t waiting_ = 0;           // Number of waiting tasks, except hopeless ones.
  std::uint64_t live_ = 0;              // Number of launched and running tasks.
  std::uint32_t first_live_ = kNone;    // The live task with the latest launch.
  std::uint32_t waits_told_ = 0;
  Time now_;  // Time of the current callback.
  bool forgets_tasks_;
  bool begun_ = false;
  bool refused_ = false;
  bool suppressed_ = false;
  bool revive_ = false;  // A demand began to wait.
  Time armed_ = kTimeMax;
  Time next_poll_ = kTimeMax;
  std::vector<std::uint32_t> accept_of_;  // Index of the Accept for each offer, or kNone.
};

}  // namespace meseta
