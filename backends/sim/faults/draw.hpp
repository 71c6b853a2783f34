// draw_faults is the random choice of the faults of a run.
//
// Each run uses only some of the allowed kinds, each once or a few times: a random half, quarter,
// eighth or sixteenth of them, and always half if fewer than 16 are allowed. So some runs have many
// faults of few kinds, which shows defects that another kind would have hidden ("swarm testing",
// Groce et al. 2012). The result is data like the faults of any scenario, and can be shrunk by
// removing some.
//
// Each choice has its own name: allowing or removing one kind changes no other fault, except for
// the sixteenth kind.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta {

// Some kinds are drawn only for services, so that other scenarios keep the faults of each seed.
[[nodiscard]] bool concerns(const Scenario& scenario, FaultSpec::Kind kind);

// The faults, sorted by begin. All begin at `from` or later and have healed by `until`, which must
// be at least 1 ms later. Empty if the scenario has nothing that these kinds can hit.
std::vector<FaultSpec> draw_faults(const Scenario& scenario,
                                   std::span<const FaultSpec::Kind> allowed, Duration from,
                                   Duration until, std::uint64_t seed);

}  // namespace meseta
