// Offered types are the instance types in a price list that the cluster does not have. In each
// zone, each offered type becomes an agent class without agents, modelled on the most common
// ordinary node of that zone.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/price_table.hpp"

namespace meseta::planning {

// Returns true if the agent is a spot instance, according to the labels of Karpenter, EKS, GKE or
// AKS.
[[nodiscard]] bool is_spot(const SnapshotAgent& agent);

// Adds one agent with `offered` set for each offered type and zone. Records a remark for each type
// that is left out.
void add_offered_types(ClusterSnapshot& snapshot, const PriceTable& prices);

}  // namespace meseta::planning
