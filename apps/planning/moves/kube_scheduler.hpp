// KubeScheduler chooses an agent for a task as kube-scheduler 1.34 does in its default profile.
//
// It visits the agents in a circle, alternating between zones, until enough of them admit the task.
// Each of these candidates is scored for its free share of CPUs and memory, for the balance between
// the two, and for the task's preferences (see preference_scores.hpp). A random seed decides what a
// cluster dump cannot show: how ties are broken, where in the circle the search begins, and the
// order in which tasks of equal priority reach the queue.
//
// Unlike the real scheduler, it does not know which agents already have a task's images.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "engine/base/choices.hpp"
#include "planning/moves/free_blocks.hpp"
#include "planning/moves/preference_scores.hpp"

namespace meseta::planning {

struct SchedulerSeeds {
  static constexpr std::uint64_t kCountMin = 2;
  static constexpr std::uint64_t kCountMax = 100;
  // The work budget for all seeds together, in the unit of KubeScheduler::work().
  static constexpr std::uint64_t kWork = 40'000'000;

  std::uint64_t first = 1;
  // The number of seeds. If it is nullopt, as many seeds are used as kWork allows.
  std::optional<std::uint64_t> count;
  unsigned jobs = 1;  // The maximum number of seeds that run in parallel.

  [[nodiscard]] std::uint64_t count_for(std::uint64_t work_of_one) const;
};

class KubeScheduler final : private Arrangement::Watcher {
 public:
  // The scheduler tracks all changes to `cluster`, which must outlive it.
  explicit KubeScheduler(Arrangement& cluster);
  KubeScheduler(const KubeScheduler&) = delete;
  KubeScheduler& operator=(const KubeScheduler&) = delete;
  ~KubeScheduler() override;

  void use_seed(std::uint64_t seed);
  [[nodiscard]] std::uint64_t seed() const { return seed_; }
  // Calls `look` once for each seed, and rolls back its changes to the cluster after each call. If
  // `seeds.count` is not set, stops early once `enough` returns true.
  void each_seed(const SchedulerSeeds& seeds, const std::function<void()>& look,
                 const std::function<bool()>& enough = {});

  // Returns true if, for the current seed, the scheduler is faster than the controllers that create
  // pods. This holds for half of the seeds. The scheduler's queue then stays empty, so a high
  // priority does not let a task go first.
  [[nodiscard]] bool outpaces_controllers() const { return (seed_ - 1) / 2 % 2 == 1; }
  [[nodiscard]] bool is_of_manifest(std::uint32_t task) const;
  // Returns the task's position in the queue, where the lowest number goes first. If
  // outpaces_controllers() is true, this orders all tasks. Otherwise, it orders tasks of equal
  // priority.
  [[nodiscard]] std::uint64_t queue_position(std::uint32_t task) const;
  // Returns the agent chosen for the task, or kNowhere only if no agent admits the task.
  [[nodiscard]] std::uint32_t choose(std::uint32_t task);
  // Returns the smallest number of candidates that any choice so far has had.
  [[nodiscard]] std::size_t fewest_candidates() const { return fewest_candidates_; }
  // Returns the work done so far, where examining one agent counts as one unit.
  [[nodiscard]] std::uint64_t work() const { return work_ + preferences_.work(); }

  // Returns how many admitting agents the scheduler collects before it scores them, in a cluster
  // with `agents` agents.
  [[nodiscard]] static std::size_t candidates_among(std::size_t agents);

 private:
  using Amounts = FreeBlocks::Amounts;  // CPUs and memory, in thousandths.
  using Bits = AgentFinder::Bits;  // A set of agents, with one bit for each position in `order_`.

  struct Node {
    // The free CPUs and memory. They are negative if the agent is closed or has reached its
    // `tasks_max`.
    Amounts free;
    Amounts assumed;
    // The factors that convert an amount in thousandths to a percentage of the agent's total.
    Amounts percent;
    std::uint32_t of_class = 0;
    std::uint32_t position = 0;
    bool open = false;
    bool gone = true;
    bool plain = false;  // True if the agent has no reservations and is not cordoned.
    bool stale = false;
  };
  // Caches which agents a set of rules is known to allow (`yes`) or to forbid (`no`).
  struct Verdicts {
    Bits yes;
    Bits no;
  };

  void task_counted(std::uint32_t shape, std::uint32_t agent, int change) override;
  void agent_changed(std::uint32_t agent) override;
  void refresh();
  [[nodiscard]] bool suits(std::uint32_t kind, std::size_t position);
  [[nodiscard]] bool tasks_allow(std::uint32_t kind, std::size_t position, bool by_class);
  [[nodiscard]] std::size_t search(std::uint32_t shape, std::size_t from, std::size_t end,
                                   std::size_t wanted);
  void find_candidates(std::uint32_t shape);
  void score_resources(std::uint32_t shape);

  Arrangement& cluster_;
  const ClusterState& state_;
  // The number of frameworks in the scenario. A task with this or a higher framework index comes
  // from a manifest.
  std::uint32_t frameworks_ = framework_count(state_.scenario);
  PreferenceScores preferences_;
  // For each kind, the extra requests that scoring assumes for containers without requests.
  std::vector<Amounts> assumed_;
  // The cached verdicts of the rules that never change, indexed by RuleIndex::filter_of().
  std::vector<Verdicts> suits_;
  std::vector<Node> nodes_;  // The state of each agent.
  std::vector<std::uint32_t> stale_;
  // All agents, in the order in which the scheduler visits them.
  std::vector<std::uint32_t> order_;
  std::vector<std::uint32_t> open_positions_;  // The positions in `order_` of the open agents.
  FreeBlocks free_{order_.size()};
  // For each agent class, the blocks that contain its agents, each with a mask of those agents.
  std::vector<std::vector<std::pair<std::size_t, std::uint64_t>>> members_;
  std::size_t present_ = 0;  // The number of agents that are not gone.
  std::size_t next_ = 0;     // The index in `open_positions_` at which the next search begins.
  // For the task being placed, the cached verdicts of the rules that depend on other tasks.
  Verdicts allowed_;
  std::vector<ScoredAgent> candidates_;
  std::size_t fewest_candidates_ = SIZE_MAX;
  std::uint64_t seed_ = 0;
  std::uint64_t work_ = 0;
};

}  // namespace meseta::planning
