// JobPolicy is a custom policy that only orders the queue of a trace's jobs. They start in this
// order, by FCFS or EASY backfilling: see model/workload/job_queue.hpp.
#pragma once

#include <cstdint>

#include "model/traces/trace.hpp"
#include "model/workload/invariants.hpp"

namespace meseta {

class JobPolicy : public Invariants {
 public:
  // Called when a job enters the queue. Lower ranks come first, and of equal ranks the earlier job.
  // Jobs of a higher priority come before all of them.
  [[nodiscard]] virtual std::int64_t rank(const TraceJob& job) = 0;
  // The job has started, so long after it entered the queue.
  virtual void started(const TraceJob& /*job*/, Duration /*waited*/) {}
};

}  // namespace meseta
