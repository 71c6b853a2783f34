// adapt_to_cluster() translates a resolved pod to the property and resource names of a scenario. It
// adds a loss to the pod for each thing that the pod's rules depend on and that the scenario has
// not kept.
#pragma once

#include "planning/import/kubernetes_facts.hpp"

namespace meseta::planning::kubernetes {

void adapt_to_cluster(PodShape& pod, SnapshotAmounts& needs, const Scenario& cluster,
                      const Facts& facts);

}  // namespace meseta::planning::kubernetes
