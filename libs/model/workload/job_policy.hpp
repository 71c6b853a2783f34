// JobPolicy is a custom policy that only decides the order of a trace's jobs in the queue. The jobs
// then start in that order, with FCFS or EASY backfilling. See model/workload/job_queue.hpp.
#pragma once

#include <cstdint>

#include "model/traces/trace.hpp"
#include "model/workload/invariants.hpp"

namespace meseta {

class JobPolicy : public Invariants {
 public:
  // Returns the rank of a job that enters the queue. The queue is ordered by priority (highest
  // first), then by rank (lowest first), and then by submission.
  [[nodiscard]] virtual std::int64_t rank(const TraceJob& job) = 0;
  // Called when the job starts. `waited` is the time since the job entered the queue.
  virtual void started(const TraceJob& /*job*/, Duration /*waited*/) {}
};

}  // namespace meseta
