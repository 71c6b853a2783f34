// A cost profile is a file that says how much time a master spends on each type of message.
//
//     machine: Intel Xeon, 2 processors
//     method: ...
//     costs:
//       accept: {base: 20us, per_item: 9us, per_1000_agents: 0s}
//
// `meseta calibrate` writes such files. `machine` and `method` are only information for people who
// read the file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/network.hpp"

namespace meseta {

// The default for `costs.inbox_max` and `costs.inbox_per_session_max` if a scenario's costs come
// only from a profile. It is so large that it is practically no limit.
inline constexpr std::uint32_t kLongestInbox = 100'000'000;

// The costs of the message types, sorted by type.
using CostProfile = std::vector<CostSpec::OfMaster>;

// Parses the text of a cost profile. Error messages begin with `FILE:LINE:COLUMN: `.
[[nodiscard]] Result<CostProfile> parse_cost_profile(std::string_view yaml,
                                                     const std::string& file_name);

// Returns the profile in scenarios/profiles/default.yaml, which is compiled into the program.
[[nodiscard]] const CostProfile& default_cost_profile();

}  // namespace meseta
