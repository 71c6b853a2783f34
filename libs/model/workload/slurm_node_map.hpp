// SlurmNodeMap is what Slurm's schedulers know of nodes: their jobs, their reservations, and the
// times for which backfilling has planned a job. As in Slurm, a plan takes whole nodes.
//
// Nodes are the sites of the RuleBook. Times count from the start of the run.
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
  static constexpr Duration kNever{INT64_MAX / 4};  // Sums with it do not overflow.
  using Shares = std::vector<JobQueue::Share>;
  using Mask = std::vector<bool>;  // By node.

  struct Request {
    const Need* need = nullptr;
    std::uint32_t shape = 0;  // The number of the need.
    std::uint32_t tasks = 1;
    std::uint32_t tasks_per_node_max = 1;
    Duration length;
    const Mask* allowed = nullptr;
    Text reservation;
  };

  // Both must outlive this.
  SlurmNodeMap(const SlurmPolicy& policy, const RuleBook& rules);

  // The nodes that the rules of this kind allow. The reference stays valid.
  [[nodiscard]] const Mask& allowed(std::uint32_t kind);
  void remove(std::uint32_t job, const Shares& shares);

  // Begins a pass, without plans or closed nodes. The functions below use the agents.
  void begin(std::span<JobQueue::Agent> agents, Duration now);
  [[nodiscard]] bool full() const { return open_.empty(); }
  // No more jobs start there in this pass.
  void close(const Mask& nodes);
  [[nodiscard]] bool fits_now(const Request& request) const;
  [[nodiscard]] bool fits_without_jobs(const Request& request) const;
  // It must fit now.
  [[nodiscard]] Shares choose(const Request& request) const;
  void add(std::uint32_t job, const Shares& shares, Duration end);

  // The earliest start, if running jobs end at their time limits.
  struct Slot {
    Duration from;
    Shares shares;  // Only their agents. Empty: there is no start within the window.
  };
  [[nodiscard]] Slot find_slot(const Request& request);
  void plan(const Slot& slot, Duration length);

 private:
  struct Period {
    Duration from;
    Duration to;
    Text reservation;
  };
  struct Tenant {
    Duration end;
    std::uint32_t job = 0;
    NodeCapacity room;
  };
  struct Node {
    std::uint32_t agent = UINT32_MAX;  // Until it is offered.
    std::vector<Tenant> jobs;          // By their ends.
    std::vector<Period> reserved;      // By their beginnings, like `planned`.
    std::vector<Period> planned;
  };
  // So many tasks fit on the node from this time on.
  struct Room {
    Duration from;
    std::uint32_t node = 0;
    std::uint32_t tasks = 0;
    std::uint32_t space = 0;  // Only for best_fit().

    friend bool operator>(const Room& a, const Room& b) { return a.from > b.from; }
  };
  using Rooms = std::priority_queue<Room, std::vector<Room>, std::greater<>>;
  // The last end of each window in which running jobs end, in ascending order.
  using EndGroups = std::span<const Duration>;

  [[nodiscard]] bool suits(std::uint32_t node, const Request& request) const;
  // The first time from this one on at which no reservation and no plan is in the way.
  [[nodiscard]] Duration first_gap(std::uint32_t node, const Request& request, Duration from) const;
  [[nodiscard]] std::uint32_t tasks_now(std::uint32_t node, const Request& request) const;
  // For how many tasks the node has free CPUs, however many the job has. At least 1.
  [[nodiscard]] std::uint32_t space_at(std::uint32_t node, const Request& request, Duration at,
                                       EndGroups groups) const;
  // Groups the ends of the jobs that run on the nodes which the request can use. The result is
  // valid until a job starts or a pass begins.
  [[nodiscard]] EndGroups end_groups(const Request& request);
  [[nodiscard]] Duration expected_end(const Tenant& job, EndGroups groups) const;
  [[nodiscard]] Room later_room(std::uint32_t node, const Request& request, EndGroups groups) const;
  // Their times are not after their first gaps, which plans can only put off.
  [[nodiscard]] Rooms& later_rooms(const Request& request);
  // `rooms` are in the order of their nodes, and have enough.
  [[nodiscard]] static std::vector<Room> best_fit(std::span<const Room> rooms, std::uint32_t tasks);

  const SlurmPolicy& policy_;
  const RuleBook& rules_;
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> node_of_;     // By agent.
  std::map<std::uint32_t, Mask> allowed_;  // By kind.
  std::span<JobQueue::Agent> agents_;
  Duration now_;
  std::vector<std::uint32_t> open_;                            // Nodes with a free CPU.
  std::map<std::uint32_t, std::vector<Duration>> end_groups_;  // By shape.
  // By shape and tasks on a node, and then by length and reservation. Valid until a job starts.
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::map<std::pair<Duration, Text>, Rooms>>
      later_;
};

}  // namespace meseta
