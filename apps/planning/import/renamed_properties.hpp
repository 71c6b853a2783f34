// follow_renamed_properties() updates the placement rules after rename_snapshot() has changed the
// names, labels and attributes of agents, so that the rules select the same agents as before.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// `before` holds the snapshot's agents as they were before the renaming. `names` maps each property
// that the rules use to its new name. If `anonymous` is true, no old value may remain, so
// comparisons and patterns are replaced with lists of the matching new values.
void follow_renamed_properties(ClusterSnapshot& snapshot, const std::vector<SnapshotAgent>& before,
                               const std::map<std::string, std::string>& names, bool anonymous);

}  // namespace meseta::planning
