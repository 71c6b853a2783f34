// The texts of a cost profile are its file and its table.
#pragma once

#include <string>

#include "model/reader/cost_profile.hpp"

namespace meseta::planning {

// How a profile was measured, for its readers.
struct ProfileOrigin {
  std::string machine;
  std::string method;
};

// The processor, their number and the kernel of this computer.
[[nodiscard]] std::string machine_description();

// YAML that parse_cost_profile() reads.
[[nodiscard]] std::string profile_file(const CostProfile& profile, const ProfileOrigin& origin);
[[nodiscard]] std::string profile_table(const CostProfile& profile);

}  // namespace meseta::planning
