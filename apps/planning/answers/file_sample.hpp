// FileSample is how the workloads of some files fit into one state.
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
    std::vector<ObstacleCount> obstacles;  // Of its first task without a place.

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("tasks", self.tasks);
      v("placed", self.placed);
      v("replaces", self.replaces);
      v("obstacles", self.obstacles);
    }
  };

  StateFacts facts;
  std::vector<Workload> workloads;
  std::uint64_t tasks = 0;
  std::uint64_t placed = 0;
  std::uint64_t peaceful = 0;  // Placed without preemption.
  std::uint64_t unplaced_after_waiting = 0;
  bool sure = false;
  std::vector<std::string> replaced;
  std::vector<std::string> stalled;  // Workloads whose rolling update finds no room.
  std::uint64_t update_victims = 0;
  MoveList moves;
  MissingAgents missing;
  // With kube-scheduler, the fields above are of its worst seed. Such a sample is never encoded.
  struct Likely {
    std::vector<double> placed;  // By seed.
    std::uint64_t failures = 0;  // Seeds with which it does not fit.
    std::uint64_t worst_seed = 0;
    std::uint64_t best_placed = 0;   // With the best packing or seed.
    std::vector<ImportLoss> losses;  // Those of the import that can change the answer.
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
    v("peaceful", self.peaceful);
    v("unplaced_after_waiting", self.unplaced_after_waiting);
    v("sure", self.sure);
    v("replaced", self.replaced);
    v("stalled", self.stalled);
    v("update_victims", self.update_victims);
    v("moves", self.moves);
    v("missing", self.missing);
  }
};

// Adds the workloads to the state. It leaves `missing` to the caller.
[[nodiscard]] FileSample look_at_files(ClusterState& state,
                                       const std::vector<WantedWorkload>& workloads,
                                       const std::optional<SchedulerSeeds>& seeds);

}  // namespace meseta::planning
