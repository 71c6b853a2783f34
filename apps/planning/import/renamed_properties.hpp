// Renamed properties are the names, labels and attributes of agents after rename_snapshot(). The
// rules have to select the same agents as before.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// `before` has the same agents with their old texts. `names` has the new name of each property of
// the rules. With `anonymous`, no old value remains, so comparisons and patterns become lists.
void follow_renamed_properties(ClusterSnapshot& snapshot, const std::vector<SeenAgent>& before,
                               const std::map<std::string, std::string>& names, bool anonymous);

}  // namespace meseta::planning
