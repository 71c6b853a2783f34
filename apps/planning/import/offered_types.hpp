// Offered types are the instance types of a price list that a cluster lacks. Each becomes a class
// without agents in each zone, modelled on the commonest ordinary node there.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/price_table.hpp"

namespace meseta::planning {

// By the labels of Karpenter, EKS, GKE and AKS.
[[nodiscard]] bool is_spot(const SeenAgent& agent);

// Adds agents with `offered`. Remarks say which types are left out.
void add_offered_types(ClusterSnapshot& snapshot, const PriceTable& prices);

}  // namespace meseta::planning
