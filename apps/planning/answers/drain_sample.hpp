// DrainSample describes what happens to the tasks of one cluster state when some agents are
// drained.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "planning/answers/move_list.hpp"
#include "planning/answers/state_source.hpp"
#include "planning/moves/kube_scheduler.hpp"

namespace meseta::planning {

inline constexpr std::array kDrainedNames{KnownName::Cpus, KnownName::Mem, KnownName::Disk,
                                          KnownName::Gpus};

struct DrainUse {
  Quantities used;
  Quantities total;

  [[nodiscard]] double share(KnownName name) const {
    const auto all = static_cast<double>(total.get(name).milli);
    return all == 0 ? 0 : static_cast<double>(used.get(name).milli) / all;
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("used", self.used);
    v("total", self.total);
  }
};

struct DrainSample {
  StateFacts facts;
  MoveList moves;
  std::uint64_t unplaced = 0;
  // The number of tasks that cannot be evicted. These tasks are included in `unplaced`.
  std::uint64_t held = 0;
  std::uint64_t by_hand = 0;
  std::uint64_t ended = 0;
  std::uint64_t can_return = 0;
  // For each agent, the utilization of its most used resource before the drain, in thousandths.
  std::vector<std::uint32_t> full_before;
  std::vector<std::uint32_t> full_after;
  std::uint64_t unplaced_after_waiting = 0;
  bool sure = false;
  DrainUse before;
  DrainUse after;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("facts", self.facts);
    v("moves", self.moves);
    v("held", self.held);
    v("by_hand", self.by_hand);
    v("full_before", self.full_before);
    v("full_after", self.full_after);
    v("ended", self.ended);
    v("can_return", self.can_return);
    v("unplaced_after_waiting", self.unplaced_after_waiting);
    v("sure", self.sure);
    v("unplaced", self.unplaced);
    v("before", self.before);
    v("after", self.after);
  }
};

// Drains the agents for which `removed` is true, and places their tasks with the best packing that
// can be found. If `pictured` is true, the result also holds each agent's utilization before and
// after the drain (`full_before` and `full_after`), for the picture of the agents.
[[nodiscard]] DrainSample sample_drain(const ClusterState& state, const std::vector<bool>& removed,
                                       bool pictured);

struct LikelyDrain {
  [[nodiscard]] static LikelyDrain of(const ClusterState& state, const std::vector<bool>& removed,
                                      bool pictured, SchedulerSeeds seeds);

  std::vector<DrainSample> samples;  // One sample for each seed of the simulated kube-scheduler.
  // The lowest number of unplaced tasks that the best packing or any seed achieved.
  std::uint64_t best_unplaced = 0;
  std::vector<ImportLoss> losses;  // The import losses that can change the answer.
};

}  // namespace meseta::planning
