#include "services/reconcile/run_slots.hpp"

namespace meseta::services {

Assignments assign_runs(Service& job) {
  Assignments all{.list = {}, .budget = DisruptionBudget::of_replicas(job)};
  for (Instance& run : job.instances) {
    if (run.is_stopping()) continue;
    const Intent intent = job.removed                ? Intent::Cancel
                          : run.stop_request.overdue ? Intent::Interrupt
                                                     : Intent::Keep;
    all.list.push_back({.instance = &run, .intent = intent});
  }
  return all;
}

}  // namespace meseta::services
