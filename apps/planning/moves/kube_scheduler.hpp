// KubeScheduler is the choice of an agent that kube-scheduler 1.34 makes in its default profile.
//
// It goes round the agents, the zones in turn, until enough of them admit the task. Each of these
// gets points for its free share of CPUs and memory, for the balance of the two, and for what the
// task prefers (preference_scores.hpp). The seed decides what a dump cannot show: ties, where the
// round begins, and the order in which tasks of one priority reach the queue.
//
// It does not know which agents have a task's images already.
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
  static constexpr std::uint64_t kWork = 40'000'000;  // Of all together. See KubeScheduler::work().

  std::uint64_t first = 1;
  std::optional<std::uint64_t> count;  // Without: as many as the work allows.
  unsigned jobs = 1;                   // The most that run at once.

  [[nodiscard]] std::uint64_t count_for(std::uint64_t work_of_one) const;
};

class KubeScheduler final : private Arrangement::Watcher {
 public:
  // It follows the changes of the cluster, which must outlive it.
  explicit KubeScheduler(Arrangement& cluster);
  KubeScheduler(const KubeScheduler&) = delete;
  KubeScheduler& operator=(const KubeScheduler&) = delete;
  ~KubeScheduler() override;

  void use_seed(std::uint64_t seed);
  [[nodiscard]] std::uint64_t seed() const { return seed_; }
  // Calls `look` with each seed in use, and undoes what it does to the cluster. If the seeds have
  // no count, it ends early once `enough` says so.
  void each_seed(const SchedulerSeeds& seeds, const std::function<void()>& look,
                 const std::function<bool()>& enough = {});

  // With half of the seeds it is faster than the controllers. Its queue is then empty, so a high
  // priority does not let a task go first.
  [[nodiscard]] bool keeps_up() const { return (seed_ - 1) / 2 % 2 == 1; }
  [[nodiscard]] bool is_of_manifest(std::uint32_t task) const;
  // The lowest number is first: among all tasks if it keeps up, else among those of one priority.
  [[nodiscard]] std::uint64_t turn_of(std::uint32_t task) const;
  // kNowhere only if no agent admits the task.
  [[nodiscard]] std::uint32_t choose(std::uint32_t task);
  // The fewest agents that it has chosen from so far.
  [[nodiscard]] std::size_t fewest_candidates() const { return fewest_candidates_; }
  // So far, in looks at an agent.
  [[nodiscard]] std::uint64_t work() const { return work_ + preferences_.looks(); }

  // How many agents that admit a task it looks for, in a cluster with so many.
  [[nodiscard]] static std::size_t candidates_among(std::size_t agents);

 private:
  using Amounts = FreeBlocks::Amounts;  // In thousandths.
  using Bits = AgentFinder::Bits;       // By position in the order of all agents.

  struct Node {
    Amounts free;  // Negative if it is closed, or has as many tasks as it may.
    Amounts assumed;
    Amounts percent;  // Of its total, for one thousandth.
    std::uint32_t of_class = 0;
    std::uint32_t position = 0;
    bool open = false;
    bool gone = true;
    bool plain = false;  // It has no reservations and no cordon.
    bool stale = false;
  };
  // What is known so far of the agents that some rules allow.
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
  std::uint32_t frameworks_ = framework_count(state_.scenario);  // Workloads follow them.
  PreferenceScores preferences_;
  std::vector<Amounts> assumed_;  // By kind.
  std::vector<Verdicts> suits_;   // By filter.
  std::vector<Node> nodes_;       // By agent.
  std::vector<std::uint32_t> stale_;
  std::vector<std::uint32_t> order_;  // Of all agents.
  std::vector<std::uint32_t> round_;  // The positions of the open ones.
  FreeBlocks free_{order_.size()};
  // By class: the blocks that have its agents, with their bits.
  std::vector<std::vector<std::pair<std::size_t, std::uint64_t>>> members_;
  std::size_t present_ = 0;  // Agents that are not gone.
  std::size_t next_ = 0;     // In the round.
  Verdicts allowed_;         // What the other tasks mean for the present one.
  std::vector<ScoredAgent> candidates_;
  std::size_t fewest_candidates_ = SIZE_MAX;
  std::uint64_t seed_ = 0;
  std::uint64_t work_ = 0;
};

}  // namespace meseta::planning
