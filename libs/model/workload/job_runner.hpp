// JobRunner is the scheduler policy for parallel jobs, whose tasks must all start together.
//
// It tracks each job from the queue to its end, and lets JobQueue decide which jobs start. Its
// Terms select two helpers, which do the remaining work:
//
//     OfferCollector: when offers are held and used           JobStarter: how jobs start and end
//       AllOffers            always holds all offers            SingleTasks    one launch per task
//       OfferTurns           holds offers during its turns      AllottedJobs   one call per job
//       SimulatedOfferTurns  always holds, decides in turns     OwnOffers      no calls
//       JobDemand            holds offers for the next job
//
// A job may overtake an earlier job only when all free resources have been offered, or at the end
// of a turn.
//
// If a task is lost or killed, the other tasks of its job are killed, and the job returns to its
// position in the queue. If a task fails although its TaskScript does not say so, the job is
// stopped permanently.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/allocator/limits.hpp"
#include "model/workload/held_offers.hpp"
#include "model/workload/job_policy.hpp"
#include "model/workload/job_queue.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/trace_replay.hpp"

namespace meseta {

class SlurmScheduler;
struct SlurmPolicy;

class JobRunner final : public LoadFollower {
 public:
  // Without backfilling, later jobs may overtake a first job that can never fit, once no job has
  // run for this long.
  static constexpr Duration kPatience = minutes(10);

  struct Terms {
    bool backfill = true;
    Duration gathering = seconds(3);  // The time within which the master offers all free resources.
    // This framework's position among the frameworks that take turns. It is less than `turns`.
    std::uint32_t turn = 0;
    // The number of frameworks that take turns holding offers, or 0 if this is the only framework.
    std::uint32_t turns = 0;
    // The framework's resource limits. With a limit, the runner takes turns and sends a demand for
    // what its tasks need. Ordinary offers could otherwise use up the memory limit on agents that
    // have no free CPUs.
    Limits limits;
    Text role;
    // If true, the runner sends a demand for one job at a time. Requires that `backfill` is false.
    bool on_demand = false;
    // True if the framework's role, or a role above it, lends its unused guarantee to other roles.
    bool lends = false;
    // The delays that stand in for the messages that are not simulated when jobs run as a whole.
    struct Delays {
      Duration start;   // The time from getting the resources until the tasks run.
      Duration known;   // The time from the start of the tasks until the framework learns of it.
      Duration ended;   // The time from the end of the tasks until their resources are released.
      Duration killed;  // The time from the decision to kill the tasks until the first task ends.
      // The time from the end of the first killed task until its resources are released.
      Duration dead;
      Duration dying;  // The time from the end of the first killed task until the last one ends.
      Duration batch;  // The time between two consecutive offers of a job's released resources.
      // The average time that the master's processing adds to `known`, for each task and for each
      // agent of the job.
      Duration per_task;
      Duration per_agent;
    };
    // If set, the runner launches no individual tasks. It simulates each job as a whole, with these
    // delays, in resources that the master has allotted or offered.
    std::optional<Delays> whole = {};
    // If true, the runner never answers its offers and reuses their resources, because the master
    // would only offer the same resources again. This requires `whole`. The master must not refuse
    // any task, and may rescind only the offers of lost agents. With `limits`, all tasks must be
    // identical, all agents must be identical, one agent must remain spare, and no agent may be
    // lost.
    bool alone = false;
    bool loses_agents = false;
    // If set, a SlurmScheduler with this policy decides which jobs start, instead of the JobQueue.
    // The policy must outlive the runner.
    const SlurmPolicy* slurm = nullptr;
  };

  // `policy` may be null. `classes` and `census` must outlive the runner.
  JobRunner(Options options, Terms terms, std::unique_ptr<TraceReplay> load,
            std::unique_ptr<JobPolicy> policy, AgentClasses& classes, Census& census);
  ~JobRunner() override;

  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override;
  void agent_failed(AgentId agent, Time now, Calls& calls) override;
  void executor_failed(const ExecutorFailure& failure, Time now, Calls& calls) override;
  void allotted(const Allotted& answer, Time now, Calls& calls) override;
  void allotment_preempted(const AllotmentPreempted& message, Time now, Calls& calls) override;
  [[nodiscard]] std::string violated() const override;

 private:
  enum class Stage : std::uint8_t { Out, Queued, Running, Ending, Stopping };
  struct Job {
    JobQueue::Job entry;
    // The number of the job's first task. The job's tasks are numbered consecutively.
    std::uint32_t first = 0;
    std::uint32_t live = 0;
    Time since;
    Stage stage = Stage::Out;
    bool requeue = false;
    bool preempted = false;
    std::uint32_t preemptions = 0;
  };
  struct End {
    TaskState state = TaskState::Finished;
    bool preempted = false;
  };

  // Each of these helper classes is defined in its own internal header, such as
  // offer_collector.hpp.
  class OfferCollector;
  class AllOffers;
  class TurnTaker;
  class OfferTurns;
  class SimulatedOfferTurns;
  class JobDemand;
  class JobStarter;
  class SingleTasks;
  class WholeJobs;
  class AllottedJobs;
  class OwnOffers;

  [[nodiscard]] std::unique_ptr<JobStarter> make_starter();
  [[nodiscard]] std::unique_ptr<OfferCollector> make_collector();

  void on_begin() override;
  [[nodiscard]] std::uint32_t copies_of(std::uint32_t task) const override;
  void on_session() override;
  void on_submitted(std::uint32_t task, std::uint32_t demand) override;
  void on_withdrawn(std::uint32_t task) override;
  void on_ended(std::uint32_t task, AgentId agent, TaskState state, Calls& calls) override;
  Outlook act(Calls& calls) override;

  // These functions move a job through its stages. A JobStarter calls handle_task_end() when tasks
  // end, and retire() after the job's last task has ended.
  void enqueue(Job& job);
  void leave_queue(Job& job, Stage stage);
  void begin_job(Job& job);
  void handle_task_end(Job& job, std::uint32_t task, End how, Calls& calls);
  void retire(Job& job);
  void set_stage(Job& job, Stage stage);

  // These functions decide which jobs start, and return true if a job started. The OfferCollector
  // chooses when to call them. `complete` means that all free resources have been offered.
  bool start_jobs(bool complete, Calls& calls);
  bool start_only(const JobQueue::Job& job, Calls& calls);
  void launch_jobs(std::span<const JobQueue::Start> starts, bool complete, Calls& calls);
  // Call update_undecided() before each opportunity to call start_jobs(), and update_idle_timeout()
  // after it. update_idle_timeout() returns the time at which a new decision is due even if nothing
  // changes.
  void update_undecided();
  [[nodiscard]] Time update_idle_timeout();
  [[nodiscard]] Time idle_deadline() const;

  // These functions find and record the reasons why jobs wait.
  [[nodiscard]] std::optional<Obstacle> permanent_problem(const JobQueue::Job& job) const;
  [[nodiscard]] bool exceeds_limits(const JobQueue::Job& job, const Quantities& used) const;
  [[nodiscard]] Quantities amounts(const JobQueue::Job& job) const;
  // Records why each job in `unexplained_` still waits. `sees_agents` is true if the held offers
  // show which resources each agent lacks.
  void explain_new_waits(bool sees_agents);
  void explain_job(const Job& job, Why why);

  [[nodiscard]] std::uint32_t tasks_of(const Job& job) const {
    return replay_.tasks_of(replay_.job(job.entry.id));
  }

  Terms terms_;
  TraceReplay& replay_;
  std::unique_ptr<JobPolicy> policy_;
  std::unique_ptr<JobStarter> starter_;
  JobQueue queue_;
  std::shared_ptr<SlurmScheduler> slurm_;
  HeldOffers held_;
  std::unique_ptr<OfferCollector> collector_;
  std::vector<Job> jobs_;
  // The queued jobs that have had no chance to start yet, and so have no recorded reason for
  // waiting.
  std::vector<std::uint32_t> unexplained_;
  std::vector<NodeCapacity> class_capacities_;
  Quantities used_;            // The total resources of the jobs that have started and not ended.
  std::uint32_t running_ = 0;  // The number of jobs that have started and not ended.
  // The number of running jobs in which some tasks have already ended by themselves.
  std::uint32_t ending_ = 0;
  // The time since which jobs have been waiting while no job was running. kTimeMax if that is not
  // the case.
  Time idle_since_ = kTimeMax;
  // The id of the first job in the queue, once kPatience has expired and later jobs may overtake
  // it.
  std::optional<std::uint32_t> bypassed_job_;

  bool joined_ = false;   // True if one task of the load stands for all tasks of its job.
  bool changed_ = false;  // True if the queue or the offers have changed since the last decision.
  // True if the queue or the offers have changed since the last decision for which all free
  // resources had been offered.
  bool undecided_ = false;
  // True if, since the queue last changed, there was a decision for which all free resources had
  // been offered.
  bool tried_ = false;
};

}  // namespace meseta
