// LikelyPurchase is a mix of agents that is large enough for all tasks when kube-scheduler places
// them.
//
// Existing agents that remain in the cluster keep their tasks. The other existing agents are
// drained, ignoring disruption budgets.
#pragma once

#include <cstdint>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/search/purchase.hpp"

namespace meseta::planning {

struct LikelyPurchase {
  // Extends the purchase `packed` until it is enough for kube-scheduler. `packed` is the result of
  // Purchase::of() for the same options, and must have a mix.
  [[nodiscard]] static LikelyPurchase of(const ClusterState& state,
                                         const Purchase::Options& options, const Purchase& packed,
                                         const SchedulerSeeds& seeds);

  // The resulting purchase. Its `bound` is normally the lower bound from the search with the best
  // packing.
  Purchase found;
  std::uint64_t seeds = 0;
};

}  // namespace meseta::planning
