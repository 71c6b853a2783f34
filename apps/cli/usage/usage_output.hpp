// The output of `meseta usage` is its sums in one of three forms. Each tells of gaps.
#pragma once

#include <string>
#include <vector>

#include "model/traces/usage_sums.hpp"

namespace meseta::cli {

// `by` names the parts of the keys of groups.
[[nodiscard]] std::string usage_sums_text(const UsageSums& sums,
                                          const std::vector<std::string>& by);
[[nodiscard]] std::string usage_sums_json(const UsageSums& sums,
                                          const std::vector<std::string>& by);
[[nodiscard]] std::string usage_sums_csv(const UsageSums& sums, const std::vector<std::string>& by);

}  // namespace meseta::cli
