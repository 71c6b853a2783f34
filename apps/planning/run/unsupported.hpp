// Unsupported describes a part of a scenario that the `linux` backend does not support.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct Unsupported {
  // The path of the part in the scenario, such as `goals[2]`. place_of_part() finds its location in
  // the file.
  std::string part;
  std::string why;
  // A description of what would be valid instead. It is empty if the part can simply be left out.
  std::string expected;
};

// The limits for running a scenario with real tasks on one computer, where each agent and each task
// needs several processes.
inline constexpr std::uint64_t kRealAgentsMax = 1'000;
inline constexpr std::uint64_t kRealTasksMax = 4'000;

// Returns the parts of the scenario that the `linux` backend does not support. The parts that can
// be left out are also removed from `scenario`.
[[nodiscard]] std::vector<Unsupported> strip_for_one_computer(Scenario& scenario);

}  // namespace meseta::planning
