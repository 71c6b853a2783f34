// CopyCounter is the number of tasks of one shape that fit into an arrangement, and what limits it.
//
// If no rule reaches beyond one agent, the number is a sum over the agents, and after a change only
// the changed agents are counted again. Otherwise copies are placed until none fits.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/moves/moves.hpp"
#include "planning/questions/fit_count.hpp"

namespace meseta::planning {

class KubeScheduler;

// The most copies that are placed one by one.
inline constexpr std::uint64_t kPlacedCopiesMax = 1'000'000;

struct Copies {
  // The victims end, and then the agent gets so many copies.
  struct Step {
    std::uint32_t agent = 0;
    std::uint64_t count = 0;
    std::vector<std::uint32_t> victims;
  };

  std::vector<Step> steps;
  std::uint64_t count = 0;
  std::vector<Move> restarted;  // Victims of groups, whose new start lets further ones go.
};

// Places copies until none fits. Their other victims stay without an agent.
Copies place_copies(Arrangement& cluster, std::uint32_t shape, bool preempt,
                    KubeScheduler* scheduler = nullptr);

class CopyCounter {
 public:
  // The cluster must outlive the counter, and must not be rolled back beyond its present state. The
  // counter leaves it as it finds it.
  CopyCounter(Arrangement& cluster, std::uint32_t shape, bool preempt);

  [[nodiscard]] bool sums_agents() const { return sums_agents_; }
  // Another order of the placements can give another number.
  [[nodiscard]] bool order_decides() const { return order_decides_; }
  [[nodiscard]] bool preempts() const { return preempt_; }

  // If the order decides, a `scheduler` chooses the agents.
  [[nodiscard]] FitCount room(KubeScheduler* scheduler = nullptr);
  // The sum over the agents. Unless sums_agents(), it leaves out rules between tasks.
  [[nodiscard]] FitCount summed();

 private:
  // Suitable agents, agents that are large enough, tasks that fit, those that `tasks_max` allows,
  // and by rule those that it forbids. Then two for each resource: the tasks that it allows, and
  // the tasks that its reservations can serve.
  using Counts = std::vector<std::int64_t>;
  static constexpr std::size_t kRules = static_cast<std::size_t>(placement::Rule::Affinity) + 1;
  enum Index : std::uint8_t {
    Suitable,
    LargeEnough,
    Fitting,
    Slots,
    Unlimited,  // Agents without `tasks_max`.
    Rulewise,
    Resourcewise = Rulewise + kRules,
  };

  [[nodiscard]] bool rules_reach_far();
  [[nodiscard]] Counts count(std::uint32_t agent);
  void count_resources(std::uint32_t agent, Counts& counts) const;
  void count_rules(std::uint32_t agent, Counts& counts);
  [[nodiscard]] std::int64_t copies(const Resource& need, const Resources& free) const;
  void add_quota_bounds(const Counts& sums, FitCount& fit) const;

  Arrangement& cluster_;
  const ClusterState& state_;
  std::uint32_t index_;
  const ClusterState::Shape& shape_;
  const std::string& role_;
  Arrangement::Mark start_;
  bool preempt_;
  bool repels_itself_;  // A copy can forbid the next one.
  bool sums_agents_ = true;
  bool order_decides_ = false;
  std::vector<Resource> needs_;
  std::vector<bool> large_enough_;  // By class.
  std::vector<Counts> of_agent_;
  Counts sums_;
};

}  // namespace meseta::planning
