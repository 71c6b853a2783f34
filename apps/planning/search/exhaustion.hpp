// Exhaustion tries each placement of a few tasks, and each order of them if that can matter.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <unordered_set>
#include <vector>

#include "planning/moves/moves.hpp"
#include "planning/search/covering.hpp"

namespace meseta::planning {

// Whether a task's place can depend on tasks on other agents.
[[nodiscard]] bool looks_beyond_agent(const placement::Rules& rules);

class Exhaustion {
 public:
  static constexpr std::size_t kTasksMax = 40;

  // What all parts of one proof share.
  struct Proof {
    Effort effort;
    bool gaps = false;  // Some placement was not tried.

    [[nodiscard]] bool holds() const { return !gaps && !effort.spent(); }
  };

  // Tasks of one shape are alike if `marked` is equal for them. All must outlive the exhaustion.
  Exhaustion(Arrangement& cluster, const std::vector<bool>& marked, Proof& proof);

  // Looks for a placement after which `then` holds, and leaves the cluster so, or else unchanged.
  // Tasks that have an agent are evicted as soon as their budgets allow. `then` can call place()
  // again, with another `stage`.
  bool place(std::span<const std::uint32_t> tasks, std::uint32_t stage,
             const std::function<bool(const std::vector<Move>&)>& then);

 private:
  struct Round {
    std::vector<Move> left;
    std::vector<Move> done;
    std::uint32_t stage;
    bool any_order;  // If not, each order is tried.
    const std::function<bool(const std::vector<Move>&)>& then;
  };

  [[nodiscard]] bool is_stranded(std::uint32_t task);
  bool extend(Round& round);
  bool extend_with(Round& round, std::size_t which);

  Arrangement& cluster_;
  const std::vector<bool>& marked_;
  Proof& proof_;
  std::vector<std::uint32_t> open_;
  std::uint64_t hash_ = 0;  // Of the stages and moves so far, whatever their order.
  std::unordered_set<std::uint64_t> seen_;
};

}  // namespace meseta::planning
