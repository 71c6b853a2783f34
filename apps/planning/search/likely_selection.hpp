// LikelySelection is a selection of agents on which kube-scheduler gives each task a place, with
// each seed.
//
// It begins with the agents of the best packing. With one seed after the other, the new agents
// join, the others are drained, the new tasks are placed, and each domain is lost in turn. If tasks
// are left, it takes agents for them and begins again. Last it tries to do without each of these.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/search/shrinking.hpp"

namespace meseta::planning {

struct LikelySelection {
  struct Options {
    Selection start;
    std::vector<std::uint32_t> leaving;  // The present agents that `start` lacks, in their order.
    std::vector<std::uint32_t> reserve;  // The agents that it may take. Earlier ones are preferred.
    SchedulerSeeds seeds;
    std::uint32_t effort_percent = 100;
    // Budgets count, and in each pool of agents a loss may leave as many tasks as it does today
    // with the same seed.
    bool shrinks = false;
  };

  // The cluster must be as its state. It is left as the first seed makes it, if one was found.
  [[nodiscard]] static LikelySelection of(Arrangement& cluster, const Reach& reach,
                                          const Survival& survival, const Options& options);

  std::optional<Selection> chosen;
  std::string failure;                           // If there is none.
  std::map<std::uint32_t, std::string> reasons;  // For each agent that it has taken.
  std::uint64_t seeds = 0;
  std::uint64_t left_today = 0;        // The most tasks that a loss has left, beyond the excused.
  std::vector<Shrinking::Step> steps;  // These two are of the first seed.
  std::vector<Move> placed;
};

}  // namespace meseta::planning
