// ExhaustiveSearch searches for a placement of a few tasks. It tries every
// assignment to agents, and also every order of the tasks if the order can matter.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <unordered_set>
#include <vector>

#include "planning/moves/moves.hpp"
#include "planning/search/covering.hpp"

namespace meseta::planning {

// Returns true if, under these rules, the agents that a task may use can depend on the tasks on
// other agents.
[[nodiscard]] bool depends_on_other_agents(const placement::Rules& rules);

class ExhaustiveSearch {
 public:
  static constexpr std::size_t kTasksMax = 40;

  // Proof is the state shared by all searches that together try to prove that no placement exists.
  struct Proof {
    Effort effort;
    // True if some placement was not tried, so that a failed search proves nothing.
    bool incomplete = false;

    [[nodiscard]] bool holds() const { return !incomplete && !effort.spent(); }
  };

  // Tasks with the same shape are treated as interchangeable only if they have the same value in
  // `marked`. All arguments must outlive this object.
  ExhaustiveSearch(Arrangement& cluster, const std::vector<bool>& marked, Proof& proof);

  // Searches for a placement of `tasks` for which the callback `then` returns true. On success,
  // returns true and leaves the tasks placed. Otherwise the cluster is unchanged. Tasks that are
  // still on an agent are evicted as soon as their disruption budgets allow. `then` may call
  // place() again, with a different `stage`.
  bool place(std::span<const std::uint32_t> tasks, std::uint32_t stage,
             const std::function<bool(const std::vector<Move>&)>& then);

 private:
  struct Round {
    std::vector<Move> left;
    std::vector<Move> done;
    std::uint32_t stage;
    // True if the order of the tasks does not matter. If false, every order is tried.
    bool any_order;
    const std::function<bool(const std::vector<Move>&)>& then;
  };

  [[nodiscard]] bool is_stranded(std::uint32_t task);
  bool extend(Round& round);
  bool extend_with(Round& round, std::size_t which);

  Arrangement& cluster_;
  const std::vector<bool>& marked_;
  Proof& proof_;
  std::vector<std::uint32_t> open_;
  // A hash of the stages and moves so far that does not depend on their order. It detects states
  // that were already searched.
  std::uint64_t hash_ = 0;
  std::unordered_set<std::uint64_t> seen_;
};

}  // namespace meseta::planning
