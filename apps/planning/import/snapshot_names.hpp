// rename_snapshot() gives everything in a snapshot a name that is valid in a scenario.
//
//  1. Different names stay different, and equal names stay equal. The exception is that agents or
//     frameworks with the same name get different names.
//  2. A valid name is kept, unless the snapshot is to be anonymous.
//  3. Anonymous names are numbered in the order of the real names, so that ties are broken in the
//     same way.
//  4. Rules and budgets select the same agents and tasks as before.
//
// Afterwards, each agent's id equals its name. GPU models are not anonymized, because planning
// questions refer to them by name.
#pragma once

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

void rename_snapshot(ClusterSnapshot& snapshot, bool anonymous);

}  // namespace meseta::planning
