// measure_costs() drives real masters with mock agents and frameworks, and measures the processor
// time that the masters spend on each type of message.
//
// There is one master for each cluster size. The masters are measured in turn, so that a change in
// the computer's speed affects all sizes alike. A round takes tasks through their life cycle, one
// type of message at a time: it sends a burst of messages, and then waits until the master is idle.
// A burst has the same length and uses the same number of connections at every size, so that only
// the cluster size differs.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "engine/base/result.hpp"
#include "planning/calibrate/cost_samples.hpp"

namespace meseta::planning {

inline constexpr std::uint32_t kCalibrationAgentsMin = 40;

struct CalibrationOptions {
  std::vector<std::uint32_t> sizes;  // The number of agents in each cluster, in increasing order.
  // The number of measured rounds at each size. One warm-up round runs before them.
  std::uint32_t rounds = 1;
  std::function<void(std::uint32_t round)> round_ended;
  std::function<bool()> interrupted;
};

[[nodiscard]] Result<CostSamples> measure_costs(const CalibrationOptions& options);

}  // namespace meseta::planning
