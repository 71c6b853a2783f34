// shrink: finds a smaller scenario that fails in the same way.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/sim/check/trial.hpp"
#include "engine/base/result.hpp"

namespace meseta::planning {

struct Culprit {
  std::string path;                    // The scenario's file.
  std::vector<std::string> overrides;  // The values of --set.
  std::vector<FaultSpec::Kind> kinds;  // The kinds of random faults.
  Trial trial;                         // The trial that failed.
};

struct Shrunk {
  std::string yaml;         // The whole scenario, with its seed and the random faults.
  Trial trial;              // With its last events.
  std::uint32_t tried = 0;  // Number of scenarios that were run.
};

// Takes at most `lasts` of real time. Refused if the failure does not occur again.
[[nodiscard]] Result<Shrunk> shrink(const Culprit& culprit, Duration lasts);

}  // namespace meseta::planning
