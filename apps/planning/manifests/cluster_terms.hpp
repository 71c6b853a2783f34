// adapt_to_cluster() puts a resolved pod into the terms of a scenario, and adds a loss for each
// thing that the pod tests and the scenario has not kept.
#pragma once

#include "planning/import/kubernetes_facts.hpp"

namespace meseta::planning::kubernetes {

void adapt_to_cluster(PodShape& pod, SeenAmounts& needs, const Scenario& cluster,
                      const Facts& facts);

}  // namespace meseta::planning::kubernetes
