// PackingAttempt is one quick, heuristic attempt to place all tasks on a selection of agents.
//
// A strict attempt stops at the first task that cannot be placed. A mending attempt adds more
// agents and continues, and so finds out which agents the next selection should include.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planning/search/candidates.hpp"
#include "planning/search/tight_packing.hpp"

namespace meseta::planning {

// The inputs that a search for a selection of agents works on.
struct SearchInput {
  Arrangement& cluster;
  const EligibleAgents& reach;
  const DomainLossCheck& survival;
  const Candidates& candidates;
};

class PackingAttempt {
 public:
  static constexpr double kNever = 1e30;

  // Starts an attempt with the agents in `chosen`. `cost` has one entry per column of Candidates:
  // the agent's reduced cost in the linear program, as a fraction of its price. When agents must be
  // added, a lower cost is preferred, and columns with kNever are not used. If `cost` is empty, the
  // attempt is strict and adds no agents.
  PackingAttempt(const SearchInput& input, Selection chosen, std::vector<double> cost,
                 Effort& effort);

  [[nodiscard]] const Selection& chosen() const { return chosen_; }
  [[nodiscard]] bool is_ok() const { return failure_.empty(); }
  [[nodiscard]] bool ended() const { return !is_ok() && cost_.empty(); }
  // Returns a description of the first failure, or an empty string if nothing has failed.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  [[nodiscard]] const std::vector<std::uint32_t>& wanted() const { return wanted_; }

  // Places the tasks, while keeping capacity free for the tasks that later drains and failures will
  // displace.
  Moves pack(std::span<const std::uint32_t> tasks);
  // Records that `task` could not be placed. `lost` is the index of the failure domain whose loss
  // displaced the task, or kNowhere.
  void fail(std::uint32_t task, std::uint32_t lost = kNowhere);
  void fail(const std::string& why);
  void want(std::uint32_t agent);
  // Handles tasks that could not be placed: records the failure and, unless the attempt is strict,
  // adds agents for them. Returns false if some task is still unplaced.
  bool handle_unplaced(std::span<const std::uint32_t> tasks, std::uint32_t lost = kNowhere);
  // Simulates the loss of each failure domain in turn. Returns false if some loss leaves a task
  // unplaced.
  bool try_losses();

 private:
  void plan_headrooms();
  void count(const Moves& moves);
  bool add_agent_for(std::uint32_t task, std::uint32_t lost);

  SearchInput input_;
  Selection chosen_;
  Selection taken_;  // The agents that are in `chosen_` or in `wanted_`.
  std::vector<double> cost_;
  std::vector<Headroom> headrooms_;
  Effort& effort_;
  std::string failure_;
  std::vector<std::uint32_t> wanted_;
};

}  // namespace meseta::planning
