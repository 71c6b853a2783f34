#include "backends/sim/master_totals.hpp"

namespace meseta {

void add(MasterStats& sum, const MasterStats& more) {
  for (const auto field : {&MasterStats::offers_made,
                           &MasterStats::offers_accepted,
                           &MasterStats::offers_declined,
                           &MasterStats::offers_rescinded,
                           &MasterStats::offers_withdrawn,
                           &MasterStats::runs,
                           &MasterStats::accepts,
                           &MasterStats::declines,
                           &MasterStats::refusals,
                           &MasterStats::ignored,
                           &MasterStats::calls,
                           &MasterStats::calls_queued,
                           &MasterStats::calls_taken,
                           &MasterStats::calls_dropped,
                           &MasterStats::tasks_launched,
                           &MasterStats::updates,
                           &MasterStats::updates_forwarded,
                           &MasterStats::acks_forwarded,
                           &MasterStats::agents_registered,
                           &MasterStats::agents_reregistered,
                           &MasterStats::agents_unreachable,
                           &MasterStats::frameworks_subscribed,
                           &MasterStats::frameworks_removed,
                           &MasterStats::tasks_preempted,
                           &MasterStats::tasks_preempted_for_loans,
                           &MasterStats::lost_cpu_ms,
                           &MasterStats::lost_gpu_ms}) {
    sum.*field += more.*field;
  }
}

}  // namespace meseta
