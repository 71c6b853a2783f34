// Shrinking is a plan for removing agents from a cluster.
//
// First, all agents to be removed are cordoned. Then each of them is drained and removed in turn.
// So a task moves at most once, and the tasks on the remaining agents stay where they are.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/search/domain_loss_check.hpp"

namespace meseta::planning {

struct Shrinking {
  struct Options {
    Selection kept;
    DomainRule domains;
    // The fraction of each agent's CPUs and memory that moved tasks must leave free, in millionths.
    std::uint64_t headroom_per_million = 0;
    std::uint32_t effort_percent = 100;
    // If seeds are given, the simulated kube-scheduler places the tasks.
    std::optional<SchedulerSeeds> seeds = {};
  };
  struct Step {
    std::uint32_t agent = 0;
    std::vector<Move> moves;
  };
  struct KeptAgent {
    std::uint32_t agent = 0;
    // A keyword that says why the agent stays, such as `pinned`. docs/reference/plans.md lists the
    // keywords.
    std::string_view reason;
    std::string text;
  };

  [[nodiscard]] static Shrinking of(const ClusterState& state, const Options& options);

  std::vector<Step> steps;
  std::vector<KeptAgent> kept_agents;
  // The tasks that cannot be placed after the loss of some failure domain, even in today's cluster.
  std::vector<ExposedTask> exposed;
  // The result of DomainLossCheck::held_back(): the most tasks that spread rules keep waiting until
  // lost agents are deleted.
  std::uint64_t held_back = 0;
  // The number of steps after which the loss of a failure domain was not tested.
  std::uint64_t unchecked_steps = 0;
  // True if the search minimizes the price. If false, it minimizes the number of agents.
  bool by_price = false;
  // The most by which another plan could be better than this plan, as a price or as a number of
  // agents.
  Int128 gap = 0;
  // The number of seeds with which kube-scheduler was simulated. This field and the two below are
  // set only if Options::seeds is given.
  std::uint64_t seeds = 0;
  // The agents that could be removed if the tasks were placed with the best packing.
  std::vector<std::uint32_t> packed;
  // The largest number of tasks that kube-scheduler leaves unplaced after the loss of a failure
  // domain, even in today's cluster.
  std::uint64_t unplaced_today = 0;
};

}  // namespace meseta::planning
