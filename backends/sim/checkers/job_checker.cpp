#include "backends/sim/checkers/job_checker.hpp"

#include <algorithm>
#include <utility>

#include "services/time_zone.hpp"

namespace meseta {

namespace {

std::uint32_t latest_run(const services::Service& job) {
  return job.job.runs.empty() ? 0 : job.job.runs.back().number;
}

bool is_idle(const services::Service& job) {
  return job.stage == services::Service::Stage::Done ||
         job.stage == services::Service::Stage::Stopped;
}

}  // namespace

EventFilter JobChecker::watched() const {
  return EventFilter::heard<Boot, Alarm, Offers, UpdateForward>();
}

void JobChecker::handled(const Handled& what, std::span<const Want>, Time now) {
  const Event& event = what.event;
  if (event.body.is<Boot>() && event.as<Boot>().role == Boot::Role::Scheduler &&
      event.as<Boot>().index == cast_.services_index()) {
    node_ = what.target;
  }
  if (what.target != node_ || !cast_.services()->gaps.empty() || is_restored_) return;
  if (event.body.is<UpdateForward>()) {
    const StatusUpdate& status = event.as<UpdateForward>().status;
    if (is_terminal(status.state) && status.state != TaskState::Finished)
      jobs_[services::service_of(status.task)].received_failure = true;
  }
  for (const services::Service& service : cast_.services()->services) {
    if (!service.terms.job) continue;
    Job& job = jobs_[service.name];
    if (service.scheduled != job.scheduled) check_schedule(service, job, now);
    job.idle = is_idle(service);
    if (job.run != latest_run(service)) job.began = now;
    job.run = latest_run(service);
    check_end(service, job, now);
  }
}

void JobChecker::check_schedule(const services::Service& service, Job& job, Time now) const {
  // Limits the scheduled times that are checked, because a clock can jump far ahead.
  constexpr int kTimesMax = 100;
  Time time = std::exchange(job.scheduled, service.scheduled);
  const auto schedule = services::Schedule::parse(service.terms.schedule);
  if (time == kTimeMax || service.scheduled == kTimeMax || !schedule) return;
  const auto zone = services::TimeZone::parse(service.terms.zone_rule);
  bool has_run = (job.idle && !is_idle(service)) || latest_run(service) > job.run ||
                 service.stage == services::Service::Stage::Waiting;
  const std::vector<services::JobRun>& runs = service.job.runs;
  for (int i = 0; i < kTimesMax; ++i) {
    time = zone->next_after(*schedule, time);
    if (time > service.scheduled) return;
    const auto covers = [&](const services::JobRun& one) {
      return one.missed() && one.began <= time && time <= one.ended;
    };
    if (std::any_of(runs.begin(), runs.end(), covers) || std::exchange(has_run, false)) continue;
    return violated(
        now, node_,
        "jobs: a scheduled time of " + service.name + " has neither a run nor a recorded reason");
  }
}

void JobChecker::check_end(const services::Service& service, Job& job, Time now) const {
  if (job.run == 0) return;
  const services::JobRun& run = service.job.runs.back();
  if (run.ended == kTimeMax || std::exchange(job.checked_run, run.number) == run.number) return;
  // The duration is negative if a fault has set the clock back.
  const Duration lasted = run.ended - run.began;
  if (std::exchange(job.received_failure, false) || run.failure.empty() || service.removed ||
      run.version != service.target.number || lasted >= absence_ || now - job.began >= absence_ ||
      lasted < Duration{}) {
    return;
  }
  violated(now, node_,
           "jobs: run " + std::to_string(run.number) + " of " + service.name +
               " is recorded as failed, but none of its tasks failed: " + run.failure);
}

}  // namespace meseta
