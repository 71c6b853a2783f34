// Shrinking is a plan to do with fewer agents.
//
// All agents that go are cordoned. Then each is drained and removed. So a task moves at most once,
// and the tasks of the other agents stay.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/search/survival.hpp"

namespace meseta::planning {

struct Shrinking {
  struct Options {
    Selection kept;
    DomainRule domains;
    std::uint64_t headroom_per_million = 0;  // Of the CPUs and the memory of each agent.
    std::uint32_t effort_percent = 100;
    std::optional<SchedulerSeeds> seeds = {};  // With them, kube-scheduler places the tasks.
  };
  struct Step {
    std::uint32_t agent = 0;
    std::vector<Move> moves;
  };
  struct Stay {
    std::uint32_t agent = 0;
    std::string_view reason;  // docs/reference/plans.md has the words.
    std::string text;
  };

  [[nodiscard]] static Shrinking of(const ClusterState& state, const Options& options);

  std::vector<Step> steps;
  std::vector<Stay> stays;
  std::vector<ExposedTask> exposed;   // Today.
  std::uint64_t held_back = 0;        // See Survival.
  std::uint64_t unchecked_steps = 0;  // After which no loss was tried.
  bool by_price = false;              // If not, each agent counts as 1.
  Int128 gap = 0;                     // No plan is better by more.
  // With seeds:
  std::uint64_t seeds = 0;
  std::vector<std::uint32_t> packed;  // The agents that the best packing does without.
  std::uint64_t left_today = 0;       // See LikelySelection.
};

}  // namespace meseta::planning
