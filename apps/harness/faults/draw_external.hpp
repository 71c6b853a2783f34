// draw_external_faults is the random choice of the faults of one trial of an external framework.
//
// A seed has a few episodes, each of a few faults that belong together, such as a task that
// fails while the stream is broken. Few faults hide each other less than many do: each new
// subscription makes up for what a framework has missed before.
#pragma once

#include <cstdint>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::harness {

struct AllowedFaults {
  std::vector<ExternalFault::Kind> external;  // Without OfCluster.
  std::vector<FaultSpec::Kind> cluster;
};

// Those that every correct framework survives. KillFramework is not among them.
[[nodiscard]] AllowedFaults default_external_faults();

// To be added to ExternalSpec::faults. The scenario must have a duration. Empty if it has nothing
// that these kinds can hit.
[[nodiscard]] std::vector<ExternalFault> draw_external_faults(const Scenario& scenario,
                                                              const AllowedFaults& allowed,
                                                              std::uint64_t seed);

}  // namespace meseta::harness
