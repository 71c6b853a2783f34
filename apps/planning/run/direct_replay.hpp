// replay_directly() is the replay of a direct simulation: a second run of its scenario.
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

// Stops after event `until`. `again` is the command that a failed check prints.
[[nodiscard]] DirectReplay replay_directly(const Scenario& scenario,
                                           std::optional<std::uint64_t> until,
                                           const std::string& again, Progress& progress);

}  // namespace meseta::planning
