// FitSample is how many copies of a task fit into one state, now and after each loss.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/answers/move_list.hpp"
#include "planning/answers/state_source.hpp"
#include "planning/answers/wanted_task.hpp"
#include "planning/moves/kube_scheduler.hpp"
#include "planning/questions/failure_domains.hpp"
#include "planning/questions/fit_count.hpp"

namespace meseta::planning {

struct FitLoss {
  std::uint64_t lost = 0;  // Tasks of the domain.
  std::uint64_t unplaced = 0;
  std::uint64_t room = 0;  // New tasks that fit beside the moved tasks.
  std::string limit;
  bool counted = true;  // If not, `room` is an estimate.
  std::uint64_t moved = 0;
  std::uint64_t held_back = 0;  // Unplaced only until the lost agents are deleted.

  // The tasks that ran come first.
  [[nodiscard]] std::uint64_t fit() const { return unplaced > 0 ? 0 : room; }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("lost", self.lost);
    v("unplaced", self.unplaced);
    v("room", self.room);
    v("limit", self.limit);
    v("counted", self.counted);
    v("moved", self.moved);
    v("held_back", self.held_back);
  }
};

struct FitStep {
  std::string to;
  std::uint64_t count = 0;
  std::vector<std::string> victims;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("to", self.to);
    v("count", self.count);
    v("victims", self.victims);
  }
};

struct FitSample {
  StateFacts facts;
  FitCount now;
  std::vector<FitLoss> losses;  // By domain.
  std::uint64_t peaceful = 0;   // Without preemption.
  std::uint64_t after_waiting = 0;
  bool has_rules = false;  // If not, the rest is empty.
  bool order_decides = false;
  bool cut_short = false;  // More may fit.
  bool spreads = false;
  std::vector<FitStep> steps;
  MoveList victims;
  std::vector<ObstacleCount> obstacles;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("facts", self.facts);
    v("now", self.now);
    v("losses", self.losses);
    v("peaceful", self.peaceful);
    v("after_waiting", self.after_waiting);
    v("has_rules", self.has_rules);
    v("order_decides", self.order_decides);
    v("cut_short", self.cut_short);
    v("spreads", self.spreads);
    v("steps", self.steps);
    v("victims", self.victims);
    v("obstacles", self.obstacles);
  }
};

// Adds the shape of the task to the state.
[[nodiscard]] FitSample look_at_fit(ClusterState& state, const WantedTask& task,
                                    const FailureDomains& domains);
// The same for the best packing, which is the last sample, and before it for each seed of
// kube-scheduler.
[[nodiscard]] std::vector<FitSample> look_at_likely_fit(ClusterState& state, const WantedTask& task,
                                                        const FailureDomains& domains,
                                                        const SchedulerSeeds& seeds);

}  // namespace meseta::planning
