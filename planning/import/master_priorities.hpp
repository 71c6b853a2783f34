// The priorities of a master are those of its tasks, frameworks and quotas, and its flags for
// preemption.
#pragma once

#include <optional>
#include <string>

#include "planning/import/cluster_snapshot.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// `owner` is the name in errors.
[[nodiscard]] std::optional<Priority> seen_priority(Json object, const std::string& key,
                                                    const std::string& owner,
                                                    ClusterSnapshot& into);
void read_preemption_flags(Json state, ClusterSnapshot& into);

// After the last change of quotas: decides whether the scenario preempts, and which roles lend.
void settle_preemption(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
