// json_milli() is how the readers of snapshots take an amount from JSON.
#pragma once

#include <cstdint>
#include <string>

#include "planning/import/cluster_snapshot.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// The number in thousandths. Another value, or one out of bounds, is an error of the snapshot that
// names `owner` and `field`.
[[nodiscard]] std::int64_t json_milli(Json value, const std::string& owner,
                                      const std::string& field, ClusterSnapshot& snapshot);

}  // namespace meseta::planning
