// Unsupported: a part of a scenario that the backend `linux` does not support.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct Unsupported {
  std::string part;  // See place_of_part().
  std::string why;
  std::string expected;  // A valid value. Empty: the part can be left out.
};

// Limits for one computer. Each agent and task needs several processes.
inline constexpr std::uint64_t kRealAgentsMax = 1'000;
inline constexpr std::uint64_t kRealTasksMax = 4'000;

// Removes the parts that can be left out from the scenario.
[[nodiscard]] std::vector<Unsupported> strip_for_one_computer(Scenario& scenario);

}  // namespace meseta::planning
