#include "services/job_runs.hpp"

#include <utility>

#include "services/schedule.hpp"

namespace meseta::services {

namespace {

// After the clock is set back by less, no time is run twice. A larger step is a correction.
constexpr Duration kClockStepMax = hours(3);

}  // namespace

std::uint32_t launchable_runs(const Service& job) {
  return job.stage == Service::Stage::Rolling && !job.removed && job.instances.empty() ? 1 : 0;
}

Time next_run(const Service& job) {
  if (job.terms.schedule.empty() || job.scheduled == kTimeMax) return kTimeMax;
  const auto schedule = Schedule::parse(job.terms.schedule);
  return schedule ? schedule->next_after(job.scheduled) : kTimeMax;
}

void note_run_end(Service& job, const Instance& run, TaskState state, std::string why, Time now) {
  // A job without a schedule runs once for each version.
  if (job.terms.schedule.empty() && run.version != job.target.number) return;
  const bool unseen = state == TaskState::Gone || state == TaskState::Unknown;
  if (state == TaskState::Dropped || (unseen && run.phase == Instance::Phase::Launched)) return;
  job.lost_run = unseen ? run.task : Text();
  if (state == TaskState::Finished) {
    job.stage = Service::Stage::Done;
    job.failure.clear();
    return;
  }
  job.failure = std::move(why);
  job.backoff.fail(job.terms, now);
  if (++job.failures > job.terms.retries) job.stage = Service::Stage::Stopped;
}

void note_run_preempted(Service& job, const Text& run) {
  if (job.lost_run != run) return;
  job.lost_run = {};
  job.failure.clear();
  job.backoff = {};
  --job.failures;
  job.stage = Service::Stage::Rolling;
}

Time advance_job(Service& job, Time now) {
  if (job.removed) {
    for (Instance& run : job.instances) {
      if (run.live()) run.stop();
    }
    return kTimeMax;
  }
  if (job.scheduled > now + kClockStepMax) job.scheduled = now;
  if (const Time next = next_run(job); now < next) return next;
  job.scheduled = now;
  if (job.stage == Service::Stage::Done || job.stage == Service::Stage::Stopped) {
    job.aim_at(job.target);
  }
  return now;
}

}  // namespace meseta::services
