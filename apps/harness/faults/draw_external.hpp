// draw_external_faults() randomly chooses the faults for one trial of an external framework.
//
// Each seed gets a few episodes. An episode is a small group of related faults, such as a task that
// fails while the stream is broken. The number of faults is kept low, because faults can hide each
// other: each new subscription lets a framework catch up on what it missed before.
#pragma once

#include <cstdint>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::harness {

struct AllowedFaults {
  // The allowed kinds of faults that hit the framework or its connection. OfCluster is never in
  // this list.
  std::vector<ExternalFault::Kind> external;
  std::vector<FaultSpec::Kind> cluster;
};

// Returns the kinds of faults that every correct framework must survive. KillFramework is not
// included.
[[nodiscard]] AllowedFaults default_external_faults();

// Returns random faults to add to ExternalSpec::faults. The scenario must have a duration. The
// result is empty if the allowed kinds cannot hit anything in the scenario.
[[nodiscard]] std::vector<ExternalFault> draw_external_faults(const Scenario& scenario,
                                                              const AllowedFaults& allowed,
                                                              std::uint64_t seed);

}  // namespace meseta::harness
