// rename_snapshot() gives everything in a snapshot a name that a scenario allows.
//
//  1. Different names stay different, and equal ones stay equal. Agents and frameworks that had the
//     same name get different ones.
//  2. A valid name is kept, unless the snapshot is to be anonymous.
//  3. Anonymous names are numbered in the order of the real ones, so that ties are broken alike.
//  4. Rules and budgets select the same agents and tasks as before.
//
// Afterwards the id of an agent is its name. GPU models are not anonymous, as questions name them.
#pragma once

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

void rename_snapshot(ClusterSnapshot& snapshot, bool anonymous);

}  // namespace meseta::planning
