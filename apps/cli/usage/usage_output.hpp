// These functions format the sums of `meseta usage` as text, JSON or CSV. Each format also reports
// gaps in the usage record.
#pragma once

#include <string>
#include <vector>

#include "model/traces/usage_sums.hpp"

namespace meseta::cli {

// Formats the sums as a table. `by` names the fields by which tasks were grouped, such as role and
// principal.
[[nodiscard]] std::string usage_sums_text(const UsageSums& sums,
                                          const std::vector<std::string>& by);
[[nodiscard]] std::string usage_sums_json(const UsageSums& sums,
                                          const std::vector<std::string>& by);
[[nodiscard]] std::string usage_sums_csv(const UsageSums& sums, const std::vector<std::string>& by);

}  // namespace meseta::cli
