// Compaction is the smallest part of a cluster that can run the cluster's workload, for one random
// order of the agents.
//
// The method is the cell compaction of Verma and others, "Large-scale cluster management at Google
// with Borg" (EuroSys 2015). The workload is placed from scratch on the first n agents of the
// random order, and n is found by bisection. If the whole cluster is too small, copies of its
// agents are appended to the order. The implementation is in planning/search/compaction.cpp.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/questions/cluster_state.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

struct Compaction {
  // The number of agents that are needed, or 0 if even the largest cluster that was tried is too
  // small.
  std::uint32_t agents = 0;
  std::vector<std::uint32_t> by_class;
  // The number of tasks in the workload, not counting the tasks in `hopeless`.
  std::uint64_t tasks = 0;
  // The number of tasks that no agent can run, even if the agent is empty.
  std::uint64_t hopeless = 0;
  // The number of tasks that are pending in the present cluster, not counting the tasks in
  // `hopeless`.
  std::uint64_t pending = 0;
  std::uint64_t allowed = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agents", self.agents);
    v("by_class", self.by_class);
    v("tasks", self.tasks);
    v("hopeless", self.hopeless);
    v("pending", self.pending);
    v("allowed", self.allowed);
  }
};

struct CompactionRules {
  // The fraction of the tasks that may be pending in a cluster that counts as large enough, in
  // millionths.
  std::uint64_t pending_per_million = 0;
  Duration wait;  // A task counts as pending if it waits longer than this.
  // The largest cluster to try, as a multiple of the present cluster. A value of 1 adds no agents.
  std::uint32_t copies_max = 1;
};

// Computes the compaction with simulations, in which the scenario's frameworks place their own
// tasks.
[[nodiscard]] Result<Compaction> compact_simulated(const RunPlan& plan, std::uint64_t seed,
                                                   const CompactionRules& rules);
// Computes the compaction by placing the running tasks of `state` again from scratch. A smaller
// cluster may leave as many tasks unplaced as the whole cluster does.
[[nodiscard]] Compaction compact_recorded(ClusterState state, std::uint64_t seed,
                                          const CompactionRules& rules);

}  // namespace meseta::planning
