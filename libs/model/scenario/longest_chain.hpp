// LongestChain is the jobs that decide when a graph of jobs ends, if each starts as early as it
// may: at its `submit`, and `think` after the jobs that it waits for. It is found in linear time.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/result.hpp"
#include "model/workload/job_graph.hpp"

namespace meseta {

struct LongestChain {
  std::vector<std::uint32_t> nodes;  // From the first to the last.
  Duration end;                      // From the start of the run.
};

// Refuses a cycle, with the names of its jobs, and a chain that is too long for the clock.
[[nodiscard]] Result<LongestChain> longest_chain(const JobGraph& graph);
[[nodiscard]] Result<LongestChain> longest_chain(std::span<const TraceJob> jobs);

}  // namespace meseta
