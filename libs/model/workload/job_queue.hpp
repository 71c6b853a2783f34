// JobQueue decides which parallel jobs start, and on which agents. It knows nothing about offers,
// and does not read a clock.
//
// Jobs start in queue order as long as they fit. With backfilling (EASY; Lifka, JSSPP 1995), the
// first job that does not fit gets a reservation. The reservation is the earliest time at which the
// job fits if the running jobs end as estimated. A later job may start now if the first job still
// fits at the reserved time.
//
//     agents | running |////// the first job //////|
//            | short |..|//////////////////////////|
//            | long, but the first job leaves room for it ...
//           now         reservation
//
// 1. A job gets resources for all of its tasks or for none.
// 2. If no job runs longer than estimated, no later job delays the first job. A job that has
//    exceeded its estimate is expected to end at any moment.
// 3. A job is "out of reach" if it would not fit even after all running jobs have ended. Such a job
//    gets no reservation, and the next job counts as the first.
// 4. If a placement rule keeps a job off an agent because of other tasks, the job's reservation
//    includes that agent only after all jobs on the agent have ended. If the rules forbid the job
//    while no job is running, the job stays out of reach permanently.
//
// Jobs are "alike" if they have the same Need, number of tasks and estimate. The decision for alike
// jobs is the same until some job starts. A call therefore examines only the first of them, however
// long the queue is.
//
// Without AgentBlocks, each call examines all agents. With AgentBlocks, the decisions are the same,
// but a call examines only what has changed: it starts from the time of the previous reservation
// and moves that time until it is correct again.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/resources/priority.hpp"
#include "model/workload/node_capacity.hpp"

namespace meseta {

class AgentBlocks;
class PlacementLedger;

class JobQueue {
 public:
  struct Options {
    bool backfill = true;
    // If true, the agents with the least free capacity are filled first. If false, agents are
    // filled in the order of their numbers.
    bool fullest_first = false;
    Duration slack;  // Estimated end times that differ by at most this much count as equal.
    // The placement rules, or null. The queue may change the ledger during a call, but restores it
    // before the call returns.
    PlacementLedger* rules = nullptr;
    // If set, the queue reads the agents' free capacity from these blocks, and `rules` must be
    // null.
    AgentBlocks* blocks = nullptr;
  };
  struct Agent {
    NodeCapacity free;
    // Capacity that is unused, but that becomes available only when a task on the agent ends.
    NodeCapacity spare;
    Text model;               // The model of the agent's GPU cards.
    std::uint32_t site = 0;   // The agent's index in the PlacementLedger.
    std::uint32_t first = 0;  // `first` and `count` are not used.
    std::uint32_t count = 1;
  };
  struct Job {
    std::uint32_t id = 0;
    // The index of each task's Need among the needs given to the constructor.
    std::uint32_t need = 0;
    std::uint32_t tasks = 1;
    // The estimated run time. If unset, the job is expected never to end.
    std::optional<Duration> estimate;
    std::int64_t rank = 0;  // Jobs of equal priority are ordered by rank, then by id.
    Priority priority = 0;  // Jobs with a higher priority come first.
  };
  struct QueuedBefore {
    bool operator()(const Job& a, const Job& b) const {
      return std::tie(b.priority, a.rank, a.id) < std::tie(a.priority, b.rank, b.id);
    }
  };
  using Jobs = std::set<Job, QueuedBefore>;
  // The tasks of one job on one agent, and their total resources.
  struct Share {
    std::uint32_t agent = 0;
    std::uint32_t tasks = 0;
    NodeCapacity room;
    std::vector<Cards> cards;  // The GPU cards of each task. Empty if the tasks need no cards.
    // With AgentBlocks, the number of consecutive agents, starting at `agent`, that each have these
    // tasks and resources.
    std::uint32_t agents = 1;
  };
  struct Start {
    std::uint32_t job = 0;
    std::vector<Share> shares;
  };
  // A cached result of AgentBlocks::count(): `copies` tasks of one need fitted after the blocks had
  // changed `changes` times.
  struct Count {
    std::uint64_t copies = 0;
    std::uint64_t changes = 0;
  };

  JobQueue(Options options, std::vector<Need> needs);

  void add(const Job& job);
  void remove(const Job& job);  // Removes a job from the queue. The job must be waiting.
  // stopping() records that a running job is being stopped, and sets its estimated end to `now`.
  // ended() records that a running job has ended.
  void stopping(std::uint32_t job, Time now);
  void ended(std::uint32_t job);

  // Starts all jobs that may start now, and subtracts their resources from `agents`. If `passing`
  // is false, no job starts before an earlier job. Each agent must have the same index in every
  // call. With AgentBlocks, `agents` is ignored.
  [[nodiscard]] std::vector<Start> start(std::span<Agent> agents, Time now, bool passing);
  // Starts one waiting job regardless of its position in the queue, and subtracts its resources
  // from `agents`. Returns nullopt if the job does not fit.
  [[nodiscard]] std::optional<Start> start_only(Job job, std::span<Agent> agents, Time now);

  [[nodiscard]] const Jobs& queued() const { return queued_; }
  // Returns the first waiting job for each Need, in queue order.
  [[nodiscard]] std::vector<Job> first_of_each_need() const;
  // Returns a copy of queued(). The next call of this function overwrites the copy.
  [[nodiscard]] const std::vector<Job>& waiting() const;
  [[nodiscard]] const Need& need(std::uint32_t index) const { return needs_[index]; }

 private:
  // The estimated end time of a job, and the job's id.
  using Ending = std::pair<Time, std::uint32_t>;
  static constexpr Ending kBeforeAll{Time{INT64_MIN}, 0};
  struct Reservation {
    Job job;
    Time at;
    // The number of the job's tasks that fit at the time `at`. Not used with AgentBlocks.
    std::uint64_t copies = 0;
  };
  // Cached results for one Need. They are valid until the next job starts.
  struct NeedCache {
    std::uint64_t version = 0;
    std::uint64_t copies = 0;  // The number of tasks that fit now.
    // The placement rules have rejected a job with this many tasks.
    std::uint64_t refused = UINT64_MAX;
    // A job with this many tasks that runs past the reserved time would delay the reserved job.
    std::uint64_t delaying = UINT64_MAX;
    // The number of tasks that fit after all running jobs have ended.
    std::uint64_t copies_when_idle = UINT64_MAX;
  };

  using GroupKey = std::tuple<std::uint32_t, std::uint32_t, std::optional<Duration>>;
  // A Pass is the state of one call that starts jobs.
  struct Pass {
    Time now;
    std::optional<Reservation> reservation = {};
    std::vector<Start> starts = {};
    // The need of each job in `starts`. It is filled only if there are placement rules.
    std::vector<std::uint32_t> booked = {};
  };

  [[nodiscard]] Pass begin_pass(std::span<Agent> agents, Time now);
  void start_with_backfill(Pass& pass);
  [[nodiscard]] bool fits(const Job& job);
  // Starts a job for which fits() is true, unless placement rules or the reservation forbid it.
  // Returns true if the job started. The caller must then remove the job from the queue.
  [[nodiscard]] bool try_start(const Job& job, Pass& pass);
  [[nodiscard]] std::vector<Start> end_pass(Pass pass) const;

  [[nodiscard]] NeedCache& cache_for(std::uint32_t need);
  [[nodiscard]] std::uint64_t copies(const Need& need, std::uint32_t agent,
                                     const NodeCapacity& in) const;
  [[nodiscard]] std::uint32_t most_on(const Need& need, const Agent& on) const;
  [[nodiscard]] std::optional<Reservation> reserve(const Job& job, Time now);
  [[nodiscard]] std::vector<Share> place(const Job& job) const;
  // Places the job's tasks under the placement rules, and adds the tasks to the PlacementLedger.
  // Returns no shares if the rules do not allow all tasks.
  [[nodiscard]] std::vector<Share> place_by_rules(const Job& job) const;
  void unbook(std::uint32_t need, const std::vector<Share>& shares) const;
  void find_blockers(const Need& need);
  [[nodiscard]] std::uint64_t future_copies(const Need& need, std::uint32_t agent,
                                            const NodeCapacity& in) const;
  [[nodiscard]] bool leaves_room(const std::vector<Share>& shares, Reservation& reservation);
  void run(const Job& job, const std::vector<Share>& shares, Time end);

  [[nodiscard]] std::optional<Reservation> reserve_in_blocks(const Job& job, Time now);
  [[nodiscard]] std::vector<Share> place_in_blocks(const Job& job);

  Options options_;
  std::vector<Need> needs_;
  std::vector<NeedCache> caches_;  // The cached results, indexed by need.
  // With AgentBlocks, the cached number of tasks that fit, indexed by need.
  std::vector<Count> counts_;
  std::uint64_t version_ = 0;
  Jobs queued_;
  // The jobs of `queued_`, grouped by need, number of tasks and estimate. No group is empty.
  std::map<GroupKey, Jobs> groups_;
  mutable std::vector<Job> copy_of_queue_;
  // The cached results of PlacementLedger::most(), which never change, indexed by kind and site.
  mutable std::vector<std::vector<std::uint32_t>> most_;
  std::map<Ending, std::vector<Share>> running_;
  std::map<std::uint32_t, Time> ends_;  // The estimated end time of each running job, by job id.
  // The jobs that placement rules forbade while no job was running. They get no reservation (see
  // rule 4 at the top of this file).
  std::set<std::uint32_t> ruled_out_;
  // The running jobs that sort before this key in `running_` are marked as expected in AgentBlocks,
  // which means that their resources are free at the reserved time.
  Ending horizon_ = kBeforeAll;

  // The following fields are valid only during start(), and only without AgentBlocks.
  std::span<Agent> agents_;
  // The agents that have any free capacity, in the order in which they are filled.
  std::vector<std::uint32_t> open_;
  std::vector<NodeCapacity> future_;  // The free capacity of each agent at the reserved time.
  // With placement rules, for each agent, the number of jobs that must end before the reserved job
  // may use the agent.
  std::vector<std::uint32_t> blockers_;
};

}  // namespace meseta
