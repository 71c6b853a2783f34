// unplaced_by_best_fit() is a brute-force packing of tasks. Each task goes to the node that has the
// least left after it: first GPU cards, then cpus, then memory. A part of a card goes to the
// fullest card with enough room. It is a single scheduler that knows all nodes, without the engine.
#pragma once

#include <cstdint>
#include <vector>

#include "model/traces/trace.hpp"

namespace meseta {

// The number of tasks that do not fit, if the jobs come in this order and no task ends.
[[nodiscard]] std::uint32_t unplaced_by_best_fit(const std::vector<TraceNode>& nodes,
                                                 const std::vector<TraceJob>& jobs);

}  // namespace meseta
