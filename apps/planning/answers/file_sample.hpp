// FileSample describes how well the workloads given with `meseta plan fit --file` fit into one
// cluster state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/answers/move_list.hpp"
#include "planning/answers/state_source.hpp"
#include "planning/manifests/manifests.hpp"
#include "planning/search/missing_agents.hpp"

namespace meseta::planning {

struct FileSample {
  struct Workload {
    std::uint64_t tasks = 0;
    std::uint64_t placed = 0;
    std::uint64_t replaces = 0;
    // The reasons why the workload's first unplaced task cannot be placed, each with the number of
    // agents that it rules out.
    std::vector<UnfitCount> unfit_reasons;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("tasks", self.tasks);
      v("placed", self.placed);
      v("replaces", self.replaces);
      v("obstacles", self.unfit_reasons);
    }
  };

  StateFacts facts;
  std::vector<Workload> workloads;
  std::uint64_t tasks = 0;
  std::uint64_t placed = 0;
  std::uint64_t without_preemption =
      0;  // The number of new tasks that can be placed without preemption.
  std::uint64_t unplaced_after_waiting = 0;
  bool sure = false;
  std::vector<std::string> replaced;
  // The names of the workloads whose rolling update cannot proceed for lack of capacity.
  std::vector<std::string> stalled;
  std::uint64_t update_victims = 0;
  MoveList moves;
  MissingAgents missing;
  // The results over all seeds of the simulated kube-scheduler. If a sample has these results, its
  // other fields describe the worst seed. Such a sample is never serialized.
  struct Likely {
    std::vector<double> placed;  // For each seed, the number of new tasks that were placed.
    std::uint64_t failures = 0;  // The number of seeds with which the workloads do not fit.
    std::uint64_t worst_seed = 0;
    // The highest number of new tasks that the best packing or any seed placed.
    std::uint64_t best_placed = 0;
    std::vector<ImportLoss> losses;  // The import losses that can change the answer.
  };
  std::optional<Likely> likely;

  [[nodiscard]] bool has_room() const { return moves.unplaced == 0; }
  [[nodiscard]] bool fits() const { return has_room() && stalled.empty(); }
  [[nodiscard]] std::uint64_t stranded_victims() const { return moves.unplaced - (tasks - placed); }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("facts", self.facts);
    v("workloads", self.workloads);
    v("tasks", self.tasks);
    v("placed", self.placed);
    v("peaceful", self.without_preemption);
    v("unplaced_after_waiting", self.unplaced_after_waiting);
    v("sure", self.sure);
    v("replaced", self.replaced);
    v("stalled", self.stalled);
    v("update_victims", self.update_victims);
    v("moves", self.moves);
    v("missing", self.missing);
  }
};

// Adds the workloads to `state` and tries to place their tasks. If `seeds` has a value, the
// simulated kube-scheduler places them. The caller must fill the field `missing` of the result.
[[nodiscard]] FileSample sample_workloads(ClusterState& state,
                                          const std::vector<WantedWorkload>& workloads,
                                          const std::optional<SchedulerSeeds>& seeds);

}  // namespace meseta::planning
