// JobGraph is jobs, and which of them wait for which.
#pragma once

#include <cstdint>
#include <vector>

#include "model/traces/trace.hpp"

namespace meseta {

struct JobGraph {
  struct Node {
    const TraceJob* job = nullptr;
    Duration runs;
    std::vector<std::uint32_t> followers = {};  // The nodes that wait for this one.
  };

  // A job that never ends counts as 0.
  void add(const TraceJob& job) { nodes.push_back({&job, job.duration.value_or(Duration{})}); }

  std::vector<Node> nodes;
};

}  // namespace meseta
