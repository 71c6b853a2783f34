// SlurmScheduler decides which jobs start, and where, as the two schedulers of Slurm do. It knows
// no offers and no clock. Times count from the start of the run.
//
//     main scheduler   after ends and submissions   stops at the first job of a partition that
//                                                   lacks nodes
//     backfilling      at intervals                 plans a start for each job, and starts those
//                                                   that delay no plan
//
// 1. Both take the jobs by reservation, tier, priority and number, and skip each job that a limit
//    holds back.
// 2. Priorities change only at the end of a period.
// 3. A pass is due only after a change, so a queue that cannot move costs nothing.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "model/workload/fair_tree.hpp"
#include "model/workload/job_book.hpp"
#include "model/workload/slurm_limit_book.hpp"
#include "model/workload/slurm_node_map.hpp"

namespace meseta {

class SlurmScheduler {
 public:
  static constexpr Duration kNever = SlurmNodeMap::kNever;

  // All must outlive the scheduler.
  struct Options {
    const SlurmPolicy& policy;
    const RuleBook& rules;
    JobBook& book;  // Gets the waits for limits.
    Time start;
    std::int64_t cpus_milli = 0;  // Of the cluster.
    bool backfill = true;
  };

  explicit SlurmScheduler(const Options& options);

  // `need` must outlive the scheduler.
  void add(const JobQueue::Job& entry, const Need& need, const TraceJob& recorded, Duration now);
  // The job is withdrawn, or has ended.
  void remove(std::uint32_t id, Duration now);
  // Makes the passes that are due, and takes the room of their jobs from `agents`.
  [[nodiscard]] std::vector<JobQueue::Start> start(std::span<JobQueue::Agent> agents, Duration now);
  // When start() has something to do, or kNever.
  [[nodiscard]] Duration next() const;
  // Whether a limit holds the waiting job back.
  [[nodiscard]] bool limited(std::uint32_t id) const;

 private:
  // The jobs of one partition or reservation, or of one user.
  struct Group {
    SlurmNodeMap::Mask nodes;  // Those that its jobs have asked for.
    std::set<std::uint32_t> kinds;
    std::uint64_t pass = 0;  // The last that it has blocked, or in which it was counted.
    std::uint32_t tried = 0;
  };
  struct Job {
    std::uint32_t id = 0;
    SlurmNodeMap::Request request;
    SlurmLimitBook::Claim claim;
    const SlurmLimitBook::Counter* obstacle = nullptr;
    Group* partition = nullptr;
    Group* user = nullptr;
    std::uint32_t member = 0;  // Of the FairTree.
    std::int64_t rate_milli = 0;
    Duration since;
    std::uint32_t tier = 1;
    double fixed_priority = 0;
    std::int64_t priority = 0;
    SlurmNodeMap::Shares shares;  // Empty while it waits.
  };

  // A job that has missed its reservation runs outside it, as it did run in the log.
  [[nodiscard]] bool lasts(const Text& reservation) const;
  void set_terms(Job& job, const TraceJob& recorded);
  void advance(Duration now);
  void want_main_pass();
  void want_passes(Duration from);  // Those that come at intervals.
  void sort_queue();
  void schedule(std::uint32_t depth);
  void backfill();
  // Counts a job of the group. False if it has had `most` in this pass, unless that is 0.
  bool may_try(Group& group, std::uint32_t most) const;
  void run(Job& job);
  // Returns whether there is one.
  bool note_obstacle(Job& job, const SlurmLimitBook::Counter* obstacle);

  Options options_;
  const SlurmPolicy& policy_;
  FairTree tree_;
  SlurmLimitBook limits_;
  SlurmNodeMap nodes_;
  std::map<std::pair<Text, Text>, Group> partitions_;  // With the reservation.
  std::map<Text, Group> users_;
  std::map<std::uint32_t, Job> jobs_;
  std::vector<Job*> queue_;
  std::size_t sorted_ = 0;  // So many at its front have their priority and their order.
  std::vector<JobQueue::Start> starts_;
  std::set<Duration> edges_;  // The beginnings and ends of reservations that are still to come.
  std::uint64_t pass_ = 0;
  std::int64_t free_cpus_ = 0;  // After the last pass.

  Duration now_;
  Duration period_began_;
  Duration main_pass_ = kNever;  // When it is due, like the next two.
  Duration whole_queue_ = kNever;
  Duration backfilling_ = kNever;
  Duration last_main_pass_;
};

}  // namespace meseta
