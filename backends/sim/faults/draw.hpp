// draw_faults() chooses random faults for a run.
//
// Each run uses only some of the allowed kinds of faults, each of them one to three times. It uses
// a random half, quarter, eighth or sixteenth of the kinds, and always half if fewer than 16 kinds
// are allowed. So some runs have many faults of only a few kinds, which reveals defects that
// another kind of fault would have hidden ("swarm testing", Groce et al. 2012). The result is plain
// data, like the faults of any scenario, so a failing run can be shrunk by removing faults.
//
// Each random choice is independent of the others (see Choices). So allowing or removing one kind
// changes no fault of another kind, unless the number of allowed kinds crosses the threshold of 16.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta {

// Returns true if faults of this kind can be drawn for the scenario. Some kinds are drawn only for
// scenarios with services, so that they do not change which faults a seed gives in other scenarios.
[[nodiscard]] bool can_draw(const Scenario& scenario, FaultSpec::Kind kind);

// Returns random faults of the allowed kinds, sorted by their start time. All faults begin at
// `from` or later and have healed by `until`, which must be at least 1 ms after `from`. The result
// is empty if the scenario has nothing that these kinds can affect.
std::vector<FaultSpec> draw_faults(const Scenario& scenario,
                                   std::span<const FaultSpec::Kind> allowed, Duration from,
                                   Duration until, std::uint64_t seed);

}  // namespace meseta
