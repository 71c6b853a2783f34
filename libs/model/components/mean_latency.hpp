// mean_latency() is the time that stands for a message which a simulation leaves out.
#pragma once

#include <cstdint>

#include "engine/base/choices.hpp"
#include "model/workload/distribution.hpp"

namespace meseta {

// The same for each seed.
[[nodiscard]] inline Duration mean_latency(const Distribution& latency) {
  constexpr Site kMean{"jobs.latency"};
  constexpr std::int64_t kDraws = 256;
  Duration sum;
  for (std::uint64_t i = 0; i < kDraws; ++i) sum = sum + draw(latency, Choices(0), kMean, 0, i);
  return sum / kDraws;
}

}  // namespace meseta
