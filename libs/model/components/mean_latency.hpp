// mean_latency() estimates the mean network latency. A simulation uses it as the delay of each
// message that is not simulated.
#pragma once

#include <cstdint>

#include "engine/base/choices.hpp"
#include "model/workload/distribution.hpp"

namespace meseta {

// Returns the mean of 256 samples of `latency`. The result does not depend on the seed of the run.
[[nodiscard]] inline Duration mean_latency(const Distribution& latency) {
  constexpr Site kMean{"jobs.latency"};
  constexpr std::int64_t kDraws = 256;
  Duration sum;
  for (std::uint64_t i = 0; i < kDraws; ++i) sum = sum + draw(latency, Choices(0), kMean, 0, i);
  return sum / kDraws;
}

}  // namespace meseta
