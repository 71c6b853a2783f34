// SlurmScheduler decides which jobs start and on which nodes, by imitating Slurm's two schedulers.
// It knows nothing about offers, and does not read a clock. All times are measured from the start
// of the run.
//
//     main scheduler   runs after a job ends or   stops in each partition at the first job for
//                      is submitted               which there are not enough free nodes
//     backfilling      runs at intervals          plans a start time for each job, and starts the
//                                                 jobs that delay no planned job
//
// 1. Both schedulers order jobs by reservation, partition tier, priority and job number. They skip
//    each job that a limit blocks.
// 2. Priorities change only at the end of a calculation period.
// 3. A scheduling pass is due only after a change, so a blocked queue takes no simulation work.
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

  // All referenced objects must outlive the scheduler.
  struct Options {
    const SlurmPolicy& policy;
    const PlacementLedger& rules;
    JobBook& book;  // The book in which the scheduler records how long limits block each job.
    Time start;
    std::int64_t cpus_milli = 0;  // The total CPUs of the cluster, in thousandths.
    bool backfill = true;
  };

  explicit SlurmScheduler(const Options& options);

  // Adds a submitted job to the queue. `need` must outlive the scheduler.
  void add(const JobQueue::Job& entry, const Need& need, const TraceJob& recorded, Duration now);
  // Removes a job that was withdrawn or has ended.
  void remove(std::uint32_t id, Duration now);
  // Runs the scheduling passes that are due, and returns the jobs that start. Their resources are
  // subtracted from `agents`.
  [[nodiscard]] std::vector<JobQueue::Start> start(std::span<JobQueue::Agent> agents, Duration now);
  // Returns the next time at which start() has work to do, or kNever.
  [[nodiscard]] Duration next() const;
  // Returns true if a limit keeps the waiting job from starting.
  [[nodiscard]] bool limited(std::uint32_t id) const;

 private:
  // The state shared by the jobs of one partition and reservation, or by the jobs of one user.
  struct Group {
    SlurmNodeMap::Mask nodes;  // The nodes that the group's jobs are allowed to use.
    std::set<std::uint32_t> kinds;
    // The last pass in which the main scheduler blocked this group, or in which backfilling counted
    // its jobs in `tried`.
    std::uint64_t pass = 0;
    std::uint32_t tried = 0;
  };
  struct Job {
    std::uint32_t id = 0;
    SlurmNodeMap::Request request;
    SlurmLimitBook::Claim claim;
    const SlurmLimitBook::Counter* blocking_limit = nullptr;
    Group* partition = nullptr;
    Group* user = nullptr;
    std::uint32_t member = 0;  // The member number of the job's user in the FairTree.
    std::int64_t rate_milli = 0;
    Duration since;
    std::uint32_t tier = 1;
    double fixed_priority = 0;
    std::int64_t priority = 0;
    SlurmNodeMap::Shares shares;  // The job's nodes and resources. Empty while the job waits.
  };

  // Returns true if the named reservation exists and has not ended. A job that has missed its
  // reservation runs without it, because the job did run in the recorded log.
  [[nodiscard]] bool is_reservation_valid(const Text& reservation) const;
  void set_accounting(Job& job, const TraceJob& recorded);
  void advance(Duration now);
  void request_main_pass();
  void schedule_passes(Duration from);  // Schedules the next periodic passes at or after `from`.
  void sort_queue();
  void schedule(std::uint32_t depth);
  void backfill();
  // Counts one more job of the group in this pass. Returns false if `most` jobs were already tried.
  // A `most` of 0 means no limit.
  bool may_try(Group& group, std::uint32_t most) const;
  void run(Job& job);
  // Records which limit blocks the job, where null means none. Returns true if `limit` is not
  // null.
  bool note_blocking_limit(Job& job, const SlurmLimitBook::Counter* limit);

  Options options_;
  const SlurmPolicy& policy_;
  FairTree tree_;
  SlurmLimitBook limits_;
  SlurmNodeMap nodes_;
  // The groups of jobs, keyed by partition name and reservation name.
  std::map<std::pair<Text, Text>, Group> partitions_;
  std::map<Text, Group> users_;
  std::map<std::uint32_t, Job> jobs_;
  std::vector<Job*> queue_;
  // The number of jobs at the front of `queue_` that have an up-to-date priority and are sorted.
  std::size_t sorted_ = 0;
  std::vector<JobQueue::Start> starts_;
  std::set<Duration> reservation_edges_;  // The future times at which a reservation begins or ends.
  std::uint64_t pass_ = 0;
  std::int64_t free_cpus_ = 0;  // The free CPUs after the last pass, in thousandths.

  Duration now_;
  Duration period_began_;
  // The times at which the next main pass, the next main pass over the whole queue, and the next
  // backfill pass are due.
  Duration next_main_pass_ = kNever;
  Duration next_full_pass_ = kNever;
  Duration next_backfill_ = kNever;
  Duration last_main_pass_;
};

}  // namespace meseta
