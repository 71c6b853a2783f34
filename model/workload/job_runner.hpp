// JobRunner is the scheduler policy for parallel jobs: all tasks of a job start together, or none.
// JobQueue decides, and this collects the offers for it.
//
// A framework that has the cluster to itself holds all offers. Others hold offers only in their
// turn, which no other such framework has at the same time. So they cannot block each other, and
// frameworks of other kinds get what is free between the turns:
//
//     A     |== holds ==|                       |== holds ==|
//     B                 |== holds ==|                       |== holds ==|
//
// A job passes another only when all that is free has been offered, or at the end of a turn.
//
// On demand it asks for the tasks of one job, and holds their offers until the job is whole. So
// the master preempts only for the job that starts next.
//
// If a task is lost or killed, the other tasks of its job are killed, and the job returns to its
// place in the queue. If a task fails against its script, the job is stopped for good.
//
// With Terms::whole it runs each job itself, as a whole, in room that the master allots to it. With
// Terms::alone it does not even answer its offers: the master would only offer the same room to it
// again. It still learns from the master that an agent is lost.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "engine/allocator/limits.hpp"
#include "model/workload/held_offers.hpp"
#include "model/workload/job_pieces.hpp"
#include "model/workload/job_policy.hpp"
#include "model/workload/job_queue.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/requests.hpp"
#include "model/workload/trace_replay.hpp"

namespace meseta {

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
    std::optional<Delays> whole = {};
    // Only with `whole`, and if the master rescinds no offers but those of lost agents, and would
    // refuse no task. With `limits` all tasks and all agents must be alike, one agent spare, and
    // none lost.
    bool alone = false;
    bool loses_agents = false;
  };

  // `policy` can be null. `classes` and `census` must outlive the runner.
  JobRunner(Options options, Terms terms, std::unique_ptr<TraceReplay> load,
            std::unique_ptr<JobPolicy> policy, AgentClasses& classes, Census& census);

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

  // job_runner.cpp
  void on_submitted(std::uint32_t task, std::uint32_t demand) override;
  void on_withdrawn(std::uint32_t task) override;
  void on_ended(std::uint32_t task, AgentId agent, TaskState state, Calls& calls) override;
  void follow_end(Job& job, std::uint32_t task, End how, Calls& calls);
  void retire(Job& job);
  void enqueue(Job& job);
  void leave_queue(Job& job, Stage stage);
  void set_stage(Job& job, Stage stage);
  [[nodiscard]] std::optional<Obstacle> hopeless(const JobQueue::Job& job) const;
  [[nodiscard]] bool exceeds_limits(const JobQueue::Job& job, const Quantities& used) const;
  [[nodiscard]] Quantities amounts(const JobQueue::Job& job) const;
  void explain_new_waits();
  [[nodiscard]] std::uint64_t look_at_offers(const JobQueue::Job& job, std::vector<Seen>& seen);
  void explain_job(const Job& job, Why why);
  bool start_jobs(bool complete, Calls& calls);
  void launch_jobs(std::span<const JobQueue::Start> starts, bool complete, Calls& calls);
  void begin_job(Job& job);
  void launch_tasks(const JobQueue::Start& start,
                    std::map<std::uint32_t, std::vector<Ref<TaskInfo>>>& by_agent);

  // `share` has its cards, and `nth` counts the tasks on one of its agents.
  [[nodiscard]] Ref<Resources> resources_of(const Job& job, const JobQueue::Share& share,
                                            std::uint32_t nth);
  [[nodiscard]] std::uint32_t tasks_of(const Job& job) const {
    return replay_.tasks_of(replay_.job(job.entry.id));
  }

  // job_runner_whole.cpp
  struct Placed;
  struct Whole;
  void on_begin() override;
  [[nodiscard]] std::uint32_t copies_of(std::uint32_t task) const override;
  // Jobs can run on the agent from now on; they cannot.
  void meet(std::uint32_t agent);
  void give_up(std::uint32_t agent);
  void lose_silent_tasks(std::uint32_t agent, Calls& calls);
  void await_host();
  void silence(std::uint32_t agent);
  [[nodiscard]] Placed place_whole(Job& job, std::span<const JobQueue::Share> shares);
  void run_whole(Placed placed);
  void kill_whole(const Job& job, Calls& calls);
  void end_due_jobs(Calls& calls);
  [[nodiscard]] Time next_end() const;
  // Rules no longer count its tasks.
  void unbook(const Job& job, const JobPieces::Piece& piece);
  void end_tasks(Job& job, std::uint32_t tasks, End how, Calls& calls);

  // job_runner_allotments.cpp
  void ask_for_room(std::vector<Placed> jobs, Calls& calls);
  [[nodiscard]] AllotmentPart part_of(const Job& job, const JobPieces::Piece& piece) const;
  // The tasks of the piece begin to use their agents, or with a sign of -1 they end.
  void use(const Job& job, const JobPieces::Piece& piece, std::int64_t sign);
  void release_allotted(const Job& job, std::span<const JobPieces::Piece> pieces, TaskState state,
                        Calls& calls);
  // So that no other task is preempted for their room.
  void announce_end(const Job& job, const JobPieces& pieces, TaskState state, Calls& calls) const;
  std::uint32_t take_refused(Placed& placed, std::span<const JobPieces::Span> refused,
                             TaskState state);

  // job_runner_victims.cpp
  void end_due_victims(Calls& calls);

  // job_runner_alone.cpp
  void own(std::uint32_t agent, const Offer& offer, Calls& calls);
  void disown(std::uint32_t agent);
  [[nodiscard]] std::uint64_t look_at_blocks(const JobQueue::Job& job, std::vector<Seen>& seen);

  // job_runner_limited.cpp
  void ask_for_limit(Calls& calls);
  Time take_turns_alone(Calls& calls);
  void skip_idle_turns();
  [[nodiscard]] bool has_free_room();

  // job_runner_offers.cpp
  void on_session() override;
  Outlook act(Calls& calls) override;
  Outlook collect_offers(Calls& calls);
  Time hold_all(Calls& calls);
  Time take_turns(Calls& calls);
  [[nodiscard]] Time next_turn(Time from) const;
  [[nodiscard]] Time end_of_patience() const;
  void give_back(Calls& calls);
  void request(Calls& calls);

  // job_runner_demand.cpp
  Outlook ask_for_jobs(Calls& calls);
  void hold_if_asked(std::span<const Offer> offers, Calls& calls);
  void ask_for(std::optional<JobQueue::Job> job, Calls& calls);
  void ask_by_rules(Calls& calls);
  [[nodiscard]] CountedShape allowed_copies(const JobQueue::Job& job);
  // Lowers `changes` to the time at which the answer can be another one.
  [[nodiscard]] std::optional<JobQueue::Job> next_job(Time& changes) const;

  Terms terms_;
  TraceReplay& replay_;
  std::unique_ptr<JobPolicy> policy_;
  std::shared_ptr<AgentBlocks> blocks_;  // Null unless it is alone. The next is empty then.
  std::vector<std::vector<std::uint32_t>> agents_of_class_;
  std::shared_ptr<Whole> whole_;  // Null without Terms::whole. The next is empty then.
  std::set<std::pair<Time, std::uint32_t>> ends_;  // Of the running jobs.
  JobQueue queue_;
  HeldOffers held_;
  std::vector<Demand> shapes_;          // The demands as `requests_` asks for them.
  std::unique_ptr<Requests> requests_;  // For all waiting jobs. Null without limits, and on demand.
  std::unique_ptr<Requests> job_request_;  // For `asked_`. Null unless it is on demand.
  std::optional<JobQueue::Job> asked_;
  RoleDemand ruled_;                   // With placement rules: the last call for `asked_`.
  std::set<std::uint32_t> set_aside_;  // Waiting jobs that were asked for in vain.
  std::vector<Job> jobs_;
  std::vector<std::uint32_t> agent_of_;     // By task, once it is launched.
  std::vector<std::uint32_t> unexplained_;  // Jobs that have not missed an opportunity yet.
  std::vector<NodeCapacity> class_rooms_;
  Quantities used_;             // By the jobs that have started and not ended.
  std::uint32_t running_ = 0;   // Number of these jobs.
  std::uint32_t ending_ = 0;    // Number of those of which some tasks have ended by themselves.
  Time idle_since_ = kTimeMax;  // Jobs wait, and none runs.
  std::optional<std::uint32_t> passed_;  // The first job, if patience with it has ended.

  bool changed_ = false;    // The queue or the offers, since the last decision.
  bool undecided_ = false;  // The same, since the last decision with a complete picture.
  bool tried_ = false;      // There was such a decision since the queue has changed.
  bool first_try_ = false;  // A job has entered the empty queue.
  Time incomplete_since_ = kTimeMax;
  Time turn_begins_ = kTimeMax;
  Time turn_ends_ = kTimeMax;  // kTimeMax between turns.
  Time rests_until_{INT64_MIN};
  // If it is alone under a limit.
  struct {
    bool asked = false;
    bool released = false;  // Capacity, since the last look.
    bool listens = false;
    bool idles = false;  // It sleeps through its turns, from `turn_begins_` on.
  } limited_;
  bool awaits_host_ = false;
};

}  // namespace meseta
