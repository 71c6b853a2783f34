// Compaction is the smallest part of a cluster that holds its workload, for one random order of the
// agents.
//
// The method is the cell compaction of Verma and others, "Large-scale cluster management at Google
// with Borg" (EuroSys 2015). The workload is placed from scratch on the first n agents of the
// order, and n is found by bisection. If the whole cluster is too small, copies of it follow in the
// order. planning/search/compaction.cpp has the code.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/questions/cluster_state.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

struct Compaction {
  std::uint32_t agents = 0;  // 0: even the largest cluster is too small.
  std::vector<std::uint32_t> by_class;
  std::uint64_t tasks = 0;     // Without the hopeless ones.
  std::uint64_t hopeless = 0;  // Tasks that no agent can run.
  std::uint64_t pending = 0;   // In the present cluster, without the hopeless ones.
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
  std::uint64_t pending_per_million = 0;  // Of the tasks.
  Duration wait;                          // After which a task is pending.
  std::uint32_t copies_max = 1;           // Of the cluster, with the cluster itself.
};

// The frameworks of the scenario place its tasks.
[[nodiscard]] Result<Compaction> compact_simulated(const RunPlan& plan, std::uint64_t seed,
                                                   const CompactionRules& rules);
// The running tasks are placed again. As many may be left as are left in the whole cluster.
[[nodiscard]] Compaction compact_recorded(ClusterState state, std::uint64_t seed,
                                          const CompactionRules& rules);

}  // namespace meseta::planning
