// FlagNeed says which isolator or containerizer an agent flag needs in order to have any effect.
#pragma once

#include <string>
#include <vector>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

struct FlagNeed {
  std::string flag;
  // The isolator that the flag needs, or empty if the flag works only with the Docker
  // containerizer.
  std::string isolator;
  // True if the flag also has an effect with the Docker containerizer, without the isolator.
  bool works_in_docker = false;
};

[[nodiscard]] const std::vector<FlagNeed>& flag_needs();

struct IneffectiveFlag {
  std::string flag;
  // The setting that would give the flag an effect, such as `--isolation=cgroups/mem`.
  std::string needs;
};

// Returns the flags that are set but have no effect with the given containerizers and isolators.
[[nodiscard]] std::vector<IneffectiveFlag> ineffective_flags(const Flags& flags,
                                                             const std::string& containerizers,
                                                             const std::string& isolation);

}  // namespace meseta::cli
