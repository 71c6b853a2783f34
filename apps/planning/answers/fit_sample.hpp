// FitSample says how many copies of a task fit into one cluster state, both now and after the loss
// of each failure domain.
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
  std::uint64_t lost = 0;  // The number of tasks that ran in the lost failure domain.
  std::uint64_t unplaced = 0;
  // The number of new tasks that fit after the tasks of the lost domain have moved.
  std::uint64_t free_copies = 0;
  std::string limit;
  bool counted = true;  // True if `free_copies` was counted, and false if it is an estimate.
  std::uint64_t moved = 0;
  // The number of unplaced tasks that can be placed once the lost agents are deleted from the
  // cluster.
  std::uint64_t held_back = 0;

  // Returns the number of new tasks that fit. Running tasks take precedence, so the result is 0 if
  // one of them cannot be placed.
  [[nodiscard]] std::uint64_t fit() const { return unplaced > 0 ? 0 : free_copies; }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("lost", self.lost);
    v("unplaced", self.unplaced);
    v("room", self.free_copies);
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
  // The result for the loss of each failure domain, in the order of FailureDomains::list.
  std::vector<FitLoss> losses;
  std::uint64_t without_preemption = 0;  // The number of copies that fit without preemption.
  std::uint64_t after_waiting = 0;
  // True if placement rules, budgets or preemption apply. If false, the fields below are empty or
  // false.
  bool has_rules = false;
  bool depends_on_order = false;
  // True if the count stopped at its upper limit, so that more copies may fit.
  bool cut_short = false;
  bool spreads = false;
  std::vector<FitStep> steps;
  MoveList victims;
  std::vector<UnfitCount> unfit_reasons;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("facts", self.facts);
    v("now", self.now);
    v("losses", self.losses);
    v("peaceful", self.without_preemption);
    v("after_waiting", self.after_waiting);
    v("has_rules", self.has_rules);
    v("order_decides", self.depends_on_order);
    v("cut_short", self.cut_short);
    v("spreads", self.spreads);
    v("steps", self.steps);
    v("victims", self.victims);
    v("obstacles", self.unfit_reasons);
  }
};

// Counts how many copies of `task` fit, using the best packing. As a side effect, the task's shape
// is added to `state`.
[[nodiscard]] FitSample sample_fit(ClusterState& state, const WantedTask& task,
                                   const FailureDomains& domains);
// Counts how many copies of `task` fit when kube-scheduler places them. Returns one sample for each
// seed, followed by one sample for the best packing. As a side effect, the task's shape is added to
// `state`.
[[nodiscard]] std::vector<FitSample> sample_likely_fit(ClusterState& state, const WantedTask& task,
                                                       const FailureDomains& domains,
                                                       const SchedulerSeeds& seeds);

}  // namespace meseta::planning
