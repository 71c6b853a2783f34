// These functions format a cost profile as a YAML file or as a table.
#pragma once

#include <string>

#include "model/reader/cost_profile.hpp"

namespace meseta::planning {

// Describes how a profile was measured, for people who read the profile's file.
struct ProfileOrigin {
  std::string machine;
  std::string method;
};

// Returns this computer's processor model, number of processors and kernel version.
[[nodiscard]] std::string machine_description();

// Returns the profile as YAML that parse_cost_profile() can read.
[[nodiscard]] std::string profile_file(const CostProfile& profile, const ProfileOrigin& origin);
[[nodiscard]] std::string profile_table(const CostProfile& profile);

}  // namespace meseta::planning
