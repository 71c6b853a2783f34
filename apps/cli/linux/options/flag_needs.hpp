// The needs of an agent's flags are the isolators and containerizers without which they do nothing.
#pragma once

#include <string>
#include <vector>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

struct FlagNeed {
  std::string flag;
  std::string isolator;          // Empty: no isolator gives the flag an effect.
  bool works_in_docker = false;  // True if the Docker containerizer alone gives it an effect.
};

[[nodiscard]] const std::vector<FlagNeed>& flag_needs();

struct IdleFlag {
  std::string flag;
  std::string needs;  // Such as `--isolation=cgroups/mem`.
};

// Returns the flags that are set, and have no effect with the agent's other flags.
[[nodiscard]] std::vector<IdleFlag> idle_flags(const Flags& flags,
                                               const std::string& containerizers,
                                               const std::string& isolation);

}  // namespace meseta::cli
