// LikelyPurchase is a mix of agents that holds the tasks as kube-scheduler places them.
//
// Present agents that stay keep their tasks. The others are drained, whatever the budgets say.
#pragma once

#include <cstdint>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/search/purchase.hpp"

namespace meseta::planning {

struct LikelyPurchase {
  // `packed` is the best packing for the same options, and must have a mix.
  [[nodiscard]] static LikelyPurchase of(const ClusterState& state,
                                         const Purchase::Options& options, const Purchase& packed,
                                         const SchedulerSeeds& seeds);

  Purchase found;  // With the bound of the packing.
  std::uint64_t seeds = 0;
};

}  // namespace meseta::planning
