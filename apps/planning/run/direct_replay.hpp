// replay_directly() replays a run that had `detail: placement`. It does so by simulating the
// scenario a second time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/digest.hpp"
#include "model/scenario/scenario.hpp"
#include "planning/run/progress.hpp"

namespace meseta::planning {

struct DirectReplay {
  std::uint64_t events = 0;
  Digest digest;
};

// Simulates the scenario, and returns the number of events and their digest. If `until` has a
// value, the run stops after that event. `again` is the command line that is printed if a CHECK
// fails.
[[nodiscard]] DirectReplay replay_directly(const Scenario& scenario,
                                           std::optional<std::uint64_t> until,
                                           const std::string& again, Progress& progress);

}  // namespace meseta::planning
