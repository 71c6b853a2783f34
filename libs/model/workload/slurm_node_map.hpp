// SlurmNodeMap is the view that Slurm's schedulers have of the nodes: the running jobs, the
// reservations, and the periods for which backfilling has planned a job. As in Slurm, a planned job
// occupies whole nodes.
//
// A node is identified by its site in the PlacementLedger. All times are measured from the start of
// the run.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <queue>
#include <span>
#include <utility>
#include <vector>

#include "model/workload/job_queue.hpp"
#include "model/workload/slurm_policy.hpp"

namespace meseta {

class SlurmNodeMap {
 public:
  // A time that is never reached. It is small enough that adding to it cannot overflow.
  static constexpr Duration kNever{INT64_MAX / 4};
  using Shares = std::vector<JobQueue::Share>;
  using Mask = std::vector<bool>;  // A set of nodes, with one entry for each node.

  struct Request {
    const Need* need = nullptr;
    std::uint32_t shape = 0;  // The index of `need`, which serves as a cache key.
    std::uint32_t tasks = 1;
    std::uint32_t tasks_per_node_max = 1;
    Duration length;
    const Mask* allowed = nullptr;
    Text reservation;
  };

  // `policy` and `rules` must outlive this object.
  SlurmNodeMap(const SlurmPolicy& policy, const PlacementLedger& rules);

  // Returns the nodes that the placement rules of this kind allow. The reference stays valid as
  // long as this object.
  [[nodiscard]] const Mask& allowed(std::uint32_t kind);
  void remove(std::uint32_t job, const Shares& shares);

  // Begins a scheduling pass, which clears all plans and reopens closed nodes. The functions below
  // read and update `agents`.
  void begin(std::span<JobQueue::Agent> agents, Duration now);
  [[nodiscard]] bool full() const { return open_.empty(); }
  // Prevents any more jobs from starting on `nodes` in this pass.
  void close(const Mask& nodes);
  [[nodiscard]] bool fits_now(const Request& request) const;
  [[nodiscard]] bool fits_without_jobs(const Request& request) const;
  // Chooses the nodes on which the request starts now. fits_now() must be true for the request.
  [[nodiscard]] Shares choose(const Request& request) const;
  void add(std::uint32_t job, const Shares& shares, Duration end);

  // The earliest time at which a job can start, assuming that running jobs end at their time
  // limits.
  struct Slot {
    Duration from;
    // The chosen nodes, with only `agent` set in each share. Empty if the job cannot start within
    // the backfill window.
    Shares shares;
  };
  [[nodiscard]] Slot find_slot(const Request& request);
  void plan(const Slot& slot, Duration length);

 private:
  struct Period {
    Duration from;
    Duration to;
    Text reservation;
  };
  struct RunningJob {
    Duration end;
    std::uint32_t job = 0;
    NodeCapacity capacity;
  };
  struct Node {
    // The node's agent number, or UINT32_MAX until the node is first offered.
    std::uint32_t agent = UINT32_MAX;
    std::vector<RunningJob> jobs;  // The running jobs, ordered by end time.
    // The reservations, ordered by start time. `planned` has the same order.
    std::vector<Period> reserved;
    std::vector<Period> planned;
  };
  // States that `tasks` tasks fit on `node` from the time `from` on.
  struct Fit {
    Duration from;
    std::uint32_t node = 0;
    std::uint32_t tasks = 0;
    std::uint32_t space = 0;  // The result of space_at(), which only best_fit() uses.

    friend bool operator>(const Fit& a, const Fit& b) { return a.from > b.from; }
  };
  using Fits = std::priority_queue<Fit, std::vector<Fit>, std::greater<>>;
  // The end times of running jobs, grouped into time windows. Each element is the latest end in one
  // window, and the elements are in ascending order.
  using EndGroups = std::span<const Duration>;

  [[nodiscard]] bool suits(std::uint32_t node, const Request& request) const;
  // Returns the earliest time at or after `from` at which the request can start on the node without
  // a conflict with a reservation or a planned job.
  [[nodiscard]] Duration first_gap(std::uint32_t node, const Request& request, Duration from) const;
  [[nodiscard]] std::uint32_t tasks_now(std::uint32_t node, const Request& request) const;
  // Returns the number of tasks for which the node has free CPUs at the time `at`, regardless of
  // how many tasks the job has. The result is at least 1.
  [[nodiscard]] std::uint32_t space_at(std::uint32_t node, const Request& request, Duration at,
                                       EndGroups groups) const;
  // Groups the end times of the jobs on the nodes that the request can use. The result is valid
  // until a job starts or a new pass begins.
  [[nodiscard]] EndGroups end_groups(const Request& request);
  [[nodiscard]] Duration expected_end(const RunningJob& job, EndGroups groups) const;
  [[nodiscard]] Fit later_fit(std::uint32_t node, const Request& request, EndGroups groups) const;
  // Returns a cached heap that says from when the request's tasks fit on each usable node. Each
  // time is a lower bound for first_gap(), and remains one because new plans can only delay a gap.
  [[nodiscard]] Fits& later_fits(const Request& request);
  // Chooses nodes from `rooms` for `tasks` tasks. `rooms` must be ordered by node, and must have
  // enough capacity for all tasks.
  [[nodiscard]] static std::vector<Fit> best_fit(std::span<const Fit> rooms, std::uint32_t tasks);

  const SlurmPolicy& policy_;
  const PlacementLedger& rules_;
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> node_of_;     // The node of each agent, indexed by agent number.
  std::map<std::uint32_t, Mask> allowed_;  // The cached results of allowed(), by kind.
  std::span<JobQueue::Agent> agents_;
  Duration now_;
  // The nodes that had free CPUs at the start of the pass and have not been closed.
  std::vector<std::uint32_t> open_;
  // The cached results of end_groups(), by Request::shape.
  std::map<std::uint32_t, std::vector<Duration>> end_groups_;
  // The cached results of later_fits(), keyed by shape and tasks per node, and then by length and
  // reservation. They are valid until a job starts.
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::map<std::pair<Duration, Text>, Fits>>
      later_fits_;
};

}  // namespace meseta
