// measure_costs() drives real masters with mock agents and frameworks, and notes what they spend.
//
// Each size of cluster has a master. They take turns, so that changes of the computer's speed hit
// all sizes alike. A round takes tasks through their life, one type of message at a time: a burst
// of them, and then a pause until the master sleeps. Bursts have the same length and as many
// connections at all sizes, so that only the size differs.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "engine/base/result.hpp"
#include "planning/calibrate/cost_samples.hpp"

namespace meseta::planning {

inline constexpr std::uint32_t kCalibrationAgentsMin = 40;

struct CalibrationOptions {
  std::vector<std::uint32_t> sizes;  // Numbers of agents, increasing.
  std::uint32_t rounds = 1;          // At each size, after a round to warm up.
  std::function<void(std::uint32_t round)> round_ended;
  std::function<bool()> interrupted;
};

[[nodiscard]] Result<CostSamples> measure_costs(const CalibrationOptions& options);

}  // namespace meseta::planning
