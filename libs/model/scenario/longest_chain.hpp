// LongestChain is the critical path of a graph of dependent jobs: the chain of jobs that determines
// when the last job ends. Each job is assumed to start as early as possible, which is at its
// `submit` time, but no earlier than its `think` time after the end of the jobs that it depends on.
// The chain is found in linear time.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/result.hpp"
#include "model/workload/job_graph.hpp"

namespace meseta {

struct LongestChain {
  // The graph nodes in the chain, from the first job to the last.
  std::vector<std::uint32_t> nodes;
  Duration end;  // The time at which the last job ends, measured from the start of the run.
};

// Returns the critical path. Fails if the graph has a cycle, in which case the error names the jobs
// in the cycle. Also fails if the chain would end after more than 100 years.
[[nodiscard]] Result<LongestChain> longest_chain(const JobGraph& graph);
[[nodiscard]] Result<LongestChain> longest_chain(std::span<const TraceJob> jobs);

}  // namespace meseta
