// JobGraph is the graph of dependencies between jobs.
#pragma once

#include <cstdint>
#include <vector>

#include "model/traces/trace.hpp"

namespace meseta {

struct JobGraph {
  struct Node {
    const TraceJob* job = nullptr;
    Duration duration;
    std::vector<std::uint32_t> dependents = {};  // The nodes of the jobs that depend on this job.
  };

  // Adds a node for `job`. A job that never ends gets a run time of 0.
  void add(const TraceJob& job) { nodes.push_back({&job, job.duration.value_or(Duration{})}); }

  std::vector<Node> nodes;
};

}  // namespace meseta
