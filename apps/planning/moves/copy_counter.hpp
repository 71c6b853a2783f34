// CopyCounter counts how many tasks of one shape fit into an arrangement, and finds what limits
// that number.
//
// If no rule spans more than one agent, the number is a sum over the agents, and after a change
// only the changed agents are counted again. Otherwise, copies of the task are placed until no more
// fit.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/moves/moves.hpp"
#include "planning/questions/fit_count.hpp"

namespace meseta::planning {

class KubeScheduler;

// The maximum number of copies that are placed one by one.
inline constexpr std::uint64_t kPlacedCopiesMax = 1'000'000;

struct Copies {
  // One step of the placement: `victims` are evicted, and then `agent` gets `count` copies.
  struct Step {
    std::uint32_t agent = 0;
    std::uint64_t count = 0;
    std::vector<std::uint32_t> victims;
  };

  std::vector<Step> steps;
  std::uint64_t count = 0;
  // The moves of victims that were restarted elsewhere. Their group or service limits how many
  // tasks may be away, so each restart allows another eviction.
  std::vector<Move> restarted;
};

// Places copies of `shape` until no more fit. Victims stay without an agent, except for those in
// Copies::restarted.
Copies place_copies(Arrangement& cluster, std::uint32_t shape, bool preempt,
                    KubeScheduler* scheduler = nullptr);

class CopyCounter {
 public:
  // `cluster` must outlive the counter, and must not be rolled back beyond its present state.
  // Counting leaves the cluster unchanged.
  CopyCounter(Arrangement& cluster, std::uint32_t shape, bool preempt);

  [[nodiscard]] bool is_additive() const { return is_additive_; }
  // Returns true if a different order of placements can give a different count.
  [[nodiscard]] bool depends_on_order() const { return depends_on_order_; }
  [[nodiscard]] bool preempts() const { return preempt_; }

  // Returns how many copies fit, and what limits them. If depends_on_order() is true and
  // `scheduler` is set, the scheduler chooses the agents.
  [[nodiscard]] FitCount count_fitting(KubeScheduler* scheduler = nullptr);
  // Returns the count as a sum over the agents. If is_additive() is false, the sum ignores the
  // rules between tasks.
  [[nodiscard]] FitCount summed();

 private:
  // Counters for one agent, or their sums, indexed by Index. They count the suitable agents, the
  // agents that are large enough, the tasks that fit, and the tasks that `tasks_max` allows. From
  // Rulewise on, there is one counter for each rule, with the tasks that the rule forbids. From
  // Resourcewise on, there are two for each resource: the tasks that the resource allows, and the
  // tasks that its reservations can serve.
  using Counts = std::vector<std::int64_t>;
  static constexpr std::size_t kRules = static_cast<std::size_t>(placement::Rule::Affinity) + 1;
  enum Index : std::uint8_t {
    Suitable,
    LargeEnough,
    Fitting,
    Slots,
    Unlimited,  // The number of agents without `tasks_max`.
    FirstRule,
    FirstResource = FirstRule + kRules,
  };

  [[nodiscard]] bool rules_span_agents();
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
  bool copies_conflict_;  // True if one copy can forbid the placement of the next copy.
  bool is_additive_ = true;
  bool depends_on_order_ = false;
  std::vector<Resource> needs_;
  // For each agent class, true if an empty agent can hold one copy.
  std::vector<bool> large_enough_;
  std::vector<Counts> of_agent_;
  Counts sums_;
};

}  // namespace meseta::planning
