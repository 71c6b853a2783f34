#include "model/workload/job_book.hpp"

#include <algorithm>

namespace meseta {

namespace {

void end_wait_of_task(JobBook::Job& job, Time now) {
  job.split = job.split || job.launched < now;
  if (--job.waiting == 0) job.waited = job.waited + std::max(now - job.since, Duration{});
}

}  // namespace

void JobBook::task_waits(std::uint32_t job, Time now) {
  Job& entry = jobs_[job];
  if (entry.waiting++ > 0) return;
  entry.requeued = entry.requeued || entry.launched != kTimeMax;
  entry.launched = kTimeMax;
  entry.since = now;
}

void JobBook::task_launched(std::uint32_t job, Time now) {
  jobs_[job].launched = std::min(jobs_[job].launched, now);
  end_wait_of_task(jobs_[job], now);
}

void JobBook::task_withdrawn(std::uint32_t job, Time now) {
  jobs_[job].withdrawn = true;
  end_wait_of_task(jobs_[job], now);
}

}  // namespace meseta
