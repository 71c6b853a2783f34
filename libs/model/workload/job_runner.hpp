// JobRunner is the scheduler policy for parallel jobs: all tasks of a job start together, or none.
//
// It follows each job from the queue to its end, and lets JobQueue decide which jobs start. Its
// Terms choose two parts, which do the rest:
//
//     OfferCollector: when it has offers, and decides      JobStarter: how a job starts and ends
//       AllOffers      always                                SingleTasks    one launch a task
//       OfferTurns     in its turns                          AllottedJobs   one call a job
//       ImitatedTurns  always, but decides in turns          OwnOffers      no call
//       JobDemand      only those for the next job
//
// A job passes another only when all that is free has been offered, or at the end of a turn.
//
// If a task is lost or killed, the other tasks of its job are killed, and the job returns to its
// place in the queue. If a task fails against its script, the job is stopped for good.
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
  // Without backfilling, a job that is out of reach is passed when no job has run for so long.
  static constexpr Duration kPatience = minutes(10);

  struct Terms {
    bool backfill = true;
    Duration gathering = seconds(3);  // In this time all that is free is offered.
    std::uint32_t turn = 0;           // Below `turns`.
    std::uint32_t turns = 0;          // Number of frameworks that take turns. 0: it is alone.
    // With a limit it takes turns and asks for what its tasks need. Ordinary offers could use up
    // the limit of memory on agents where they have no CPUs.
    Limits limits;
    Text role;
    bool on_demand = false;  // Only without `backfill`.
    bool lends = false;      // Its role, or one above it.
    // The time that the messages would take which are left out.
    struct Delays {
      Duration start;   // From when it has the room until the tasks run.
      Duration known;   // From then until the framework knows it.
      Duration ended;   // From their end until it releases their room.
      Duration killed;  // From the decision to kill them until the earliest end.
      Duration dead;    // From then until it releases the first room.
      Duration dying;   // From then until the latest end.
      Duration batch;   // Between two offers of their room.
      // What the master's work adds to `known` on average, for each task and each agent of the job.
      Duration per_task;
      Duration per_agent;
    };
    // With a value it runs each job itself, as a whole, in room that the master allots to it.
    std::optional<Delays> whole = {};
    // It keeps its offers, as the master would only offer the same room to it again.
    // Only with `whole`, and if the master rescinds no offers but those of lost agents, and would
    // refuse no task. With `limits` all tasks and all agents must be alike, one agent spare, and
    // none lost.
    bool alone = false;
    bool loses_agents = false;
    // If it is set, a SlurmScheduler decides in place of the queue. It must outlive the runner.
    const SlurmPolicy* slurm = nullptr;
  };

  // `policy` can be null. `classes` and `census` must outlive the runner.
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
    std::uint32_t first = 0;  // Its tasks have the numbers from this one on.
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

  // Each has an internal header of its name.
  class OfferCollector;
  class AllOffers;
  class TurnTaker;
  class OfferTurns;
  class ImitatedTurns;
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

  // The stages of a job. A JobStarter reports ends with follow_end(), and the last with retire().
  void enqueue(Job& job);
  void leave_queue(Job& job, Stage stage);
  void begin_job(Job& job);
  void follow_end(Job& job, std::uint32_t task, End how, Calls& calls);
  void retire(Job& job);
  void set_stage(Job& job, Stage stage);

  // The decisions, whose time an OfferCollector chooses. They return whether a job has started.
  // `complete`: all that is free has been offered.
  bool start_jobs(bool complete, Calls& calls);
  bool start_only(const JobQueue::Job& job, Calls& calls);
  void launch_jobs(std::span<const JobQueue::Start> starts, bool complete, Calls& calls);
  // These come before and after each chance to call start_jobs(). The second returns the time at
  // which a decision is due without any change.
  void update_undecided();
  [[nodiscard]] Time update_patience();
  [[nodiscard]] Time end_of_patience() const;

  // Why jobs wait.
  [[nodiscard]] std::optional<Obstacle> hopeless(const JobQueue::Job& job) const;
  [[nodiscard]] bool exceeds_limits(const JobQueue::Job& job, const Quantities& used) const;
  [[nodiscard]] Quantities amounts(const JobQueue::Job& job) const;
  // `sees_agents`: the offers show what each agent lacks.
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
  std::vector<std::uint32_t> unexplained_;  // Jobs that have not missed an opportunity yet.
  std::vector<NodeCapacity> class_rooms_;
  Quantities used_;             // By the jobs that have started and not ended.
  std::uint32_t running_ = 0;   // Number of these jobs.
  std::uint32_t ending_ = 0;    // Number of those of which some tasks have ended by themselves.
  Time idle_since_ = kTimeMax;  // Jobs wait, and none runs.
  std::optional<std::uint32_t> passed_;  // The first job, if patience with it has ended.

  bool joined_ = false;     // One task of the load stands for all tasks of its job.
  bool changed_ = false;    // The queue or the offers, since the last decision.
  bool undecided_ = false;  // The same, since the last decision with a complete picture.
  bool tried_ = false;      // There was such a decision since the queue has changed.
};

}  // namespace meseta
