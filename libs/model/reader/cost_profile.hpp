// A cost profile is a file that says what a master spends on each type of message.
//
//     machine: Intel Xeon, 2 processors
//     method: ...
//     costs:
//       accept: {base: 20us, per_item: 9us, per_1000_agents: 0s}
//
// `meseta calibrate` writes such files. `machine` and `method` are for readers only.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/network.hpp"

namespace meseta {

// The default of both limits of inboxes if a profile is the only cost.
inline constexpr std::uint32_t kLongestInbox = 100'000'000;

using CostProfile = std::vector<CostSpec::OfMaster>;  // Sorted by type.

// Errors begin with `FILE:LINE:COLUMN: `.
[[nodiscard]] Result<CostProfile> parse_cost_profile(std::string_view yaml,
                                                     const std::string& file_name);

// That of scenarios/profiles/default.yaml, which is part of the program.
[[nodiscard]] const CostProfile& default_cost_profile();

}  // namespace meseta
