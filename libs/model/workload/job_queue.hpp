// JobQueue decides which parallel jobs start, and on which agents. It knows no offers and no clock.
//
// Jobs start in their order while they fit. With backfilling (EASY; Lifka, JSSPP 1995) the first
// job that does not fit gets a reservation: the earliest time at which it fits if the running jobs
// end as estimated. A later job starts now if the first one still fits at that time.
//
//     agents | running |////// the first job //////|
//            | short |..|//////////////////////////|
//            | long, but the first job leaves room for it ...
//           now         reservation
//
// 1. A job gets room for all its tasks, or for none.
// 2. If no job runs longer than estimated, no job delays the first one. A job that is overdue is
//    expected to end at any moment.
// 3. A job is out of reach if it would not fit after all running jobs have ended. It gets no
//    reservation, and the job after it counts as the first.
// 4. If other tasks keep a job from an agent by a rule, its reservation counts on that agent only
//    when all jobs there have ended. If rules forbid it while no job runs, it stays out of reach.
//
// Jobs are alike if they have the same need, tasks and estimate. Alike jobs get the same answer
// until some job starts, so a call looks only at the first of them, however long the queue is.
//
// On single agents each call looks at all of them. With AgentBlocks it decides the same, but looks
// only at what has changed: it moves the time of the last reservation until it is right again.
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
class RuleBook;

class JobQueue {
 public:
  struct Options {
    bool backfill = true;
    bool fullest_first = false;  // If false, agents are filled in the order of their numbers.
    Duration slack;              // Estimated ends that differ by at most this are simultaneous.
    RuleBook* rules = nullptr;   // Each call leaves it as it was.
    // If it is set, the queue takes the agents' room from there, and has no rules.
    AgentBlocks* blocks = nullptr;
  };
  struct Agent {
    NodeCapacity free;
    NodeCapacity spare;       // Not in use, but it can be had only when a task on the agent ends.
    Text model;               // Of its GPU cards.
    std::uint32_t site = 0;   // In the RuleBook.
    std::uint32_t first = 0;  // Not used, like `count`.
    std::uint32_t count = 1;
  };
  struct Job {
    std::uint32_t id = 0;
    std::uint32_t need = 0;  // Index.
    std::uint32_t tasks = 1;
    std::optional<Duration> estimate;  // Without: it never ends.
    std::int64_t rank = 0;             // Jobs of one priority are ordered by rank, then by id.
    Priority priority = 0;             // Higher ones come first.
  };
  struct QueuedBefore {
    bool operator()(const Job& a, const Job& b) const {
      return std::tie(b.priority, a.rank, a.id) < std::tie(a.priority, b.rank, b.id);
    }
  };
  using Jobs = std::set<Job, QueuedBefore>;
  // The tasks of a job on one agent.
  struct Share {
    std::uint32_t agent = 0;
    std::uint32_t tasks = 0;
    NodeCapacity room;
    std::vector<Cards> cards;  // Of each task. Empty without cards.
    std::uint32_t agents = 1;  // With AgentBlocks: so many from `agent` on have the same.
  };
  struct Start {
    std::uint32_t job = 0;
    std::vector<Share> shares;
  };
  // The tasks of one need that fitted in AgentBlocks after so many of its changes.
  struct Count {
    std::uint64_t copies = 0;
    std::uint64_t changes = 0;
  };

  JobQueue(Options options, std::vector<Need> needs);

  void add(const Job& job);
  void remove(const Job& job);  // It must wait.
  // A job that has started is being stopped; it has ended.
  void stopping(std::uint32_t job, Time now);
  void ended(std::uint32_t job);

  // Starts jobs, and takes their room from `agents`. Without `passing` no job starts before an
  // earlier one. Agents keep their indices from call to call. With AgentBlocks they are not used.
  [[nodiscard]] std::vector<Start> start(std::span<Agent> agents, Time now, bool passing);
  // The same for one waiting job, whatever its place. No value if it does not fit.
  [[nodiscard]] std::optional<Start> start_only(Job job, std::span<Agent> agents, Time now);

  [[nodiscard]] const Jobs& queued() const { return queued_; }
  // Returns the first waiting job of each need, in the order of the queue.
  [[nodiscard]] std::vector<Job> first_of_each_need() const;
  // Returns a copy of queued(), which the next call of this function replaces.
  [[nodiscard]] const std::vector<Job>& waiting() const;
  [[nodiscard]] const Need& need(std::uint32_t index) const { return needs_[index]; }

 private:
  using Ending = std::pair<Time, std::uint32_t>;  // The estimated end of a job, and the job.
  static constexpr Ending kBeforeAll{Time{INT64_MIN}, 0};
  struct Reservation {
    Job job;
    Time at;
    std::uint64_t copies = 0;  // Tasks of the job that fit at that time, on single agents.
  };
  // What is known of a need until the next job starts.
  struct Known {
    std::uint64_t version = 0;
    std::uint64_t copies = 0;             // Tasks that fit now.
    std::uint64_t refused = UINT64_MAX;   // The rules leave no room for so many tasks.
    std::uint64_t delaying = UINT64_MAX;  // So many tasks of a long job delay the reservation.
    std::uint64_t reach = UINT64_MAX;     // Tasks that fit when all running jobs have ended.
  };

  using Likeness = std::tuple<std::uint32_t, std::uint32_t, std::optional<Duration>>;
  // A Pass is the state of one call that starts jobs.
  struct Pass {
    Time now;
    std::optional<Reservation> reservation = {};
    std::vector<Start> starts = {};
    std::vector<std::uint32_t> booked = {};  // The needs of `starts`, if there are rules.
  };

  [[nodiscard]] Pass begin_pass(std::span<Agent> agents, Time now);
  void start_with_passing(Pass& pass);
  [[nodiscard]] bool fits(const Job& job);
  // Starts a job that fits, unless rules or the reservation forbid that. The caller removes it.
  [[nodiscard]] bool try_start(const Job& job, Pass& pass);
  [[nodiscard]] std::vector<Start> end_pass(Pass pass) const;

  [[nodiscard]] Known& known(std::uint32_t need);
  [[nodiscard]] std::uint64_t copies(const Need& need, std::uint32_t agent,
                                     const NodeCapacity& in) const;
  [[nodiscard]] std::uint32_t most_on(const Need& need, const Agent& on) const;
  [[nodiscard]] std::optional<Reservation> reserve(const Job& job, Time now);
  [[nodiscard]] std::vector<Share> place(const Job& job) const;
  // Adds them to the RuleBook. Empty if the rules leave too little room.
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
  std::vector<Known> known_;   // By need.
  std::vector<Count> counts_;  // By need, with AgentBlocks.
  std::uint64_t version_ = 0;
  Jobs queued_;
  std::map<Likeness, Jobs> alike_;  // It has the jobs of `queued_` again, and no empty set.
  mutable std::vector<Job> copy_of_queue_;
  // RuleBook::most() never changes, so its results are kept by kind and site.
  mutable std::vector<std::vector<std::uint32_t>> most_;
  std::map<Ending, std::vector<Share>> running_;
  std::map<std::uint32_t, Time> ends_;  // By job.
  std::set<std::uint32_t> ruled_out_;   // Jobs, see rule 4.
  // AgentBlocks expects the room of the running jobs before this.
  Ending horizon_ = kBeforeAll;

  // Valid during start(), without AgentBlocks.
  std::span<Agent> agents_;
  std::vector<std::uint32_t> open_;      // The agents with something free, in the order of filling.
  std::vector<NodeCapacity> future_;     // By agent: what is free at the time of the reservation.
  std::vector<std::uint32_t> blockers_;  // By agent, with rules: the jobs that must end first.
};

}  // namespace meseta
