// shrink() minimizes a failing scenario: it finds a smaller scenario that fails in the same way.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/sim/check/trial.hpp"
#include "engine/base/result.hpp"

namespace meseta::planning {

struct Culprit {
  std::string path;                    // The path of the scenario file.
  std::vector<std::string> overrides;  // The values of --set.
  std::vector<FaultSpec::Kind> kinds;  // The kinds of faults that were injected at random.
  Trial trial;                         // The trial that failed.
};

struct Shrunk {
  // The complete shrunk scenario, including its seed and the faults that were drawn at random.
  std::string yaml;
  // The failed trial of the shrunk scenario, including the last events before the failure.
  Trial trial;
  std::uint32_t tried = 0;  // The number of candidate scenarios that were run.
};

// Searches for a smaller scenario that fails in the same way, for at most `lasts` of wall-clock
// time. Returns an error if the failure cannot be reproduced.
[[nodiscard]] Result<Shrunk> shrink(const Culprit& culprit, Duration lasts);

}  // namespace meseta::planning
