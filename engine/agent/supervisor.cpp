#include "engine/agent/supervisor.hpp"

#include <algorithm>

namespace meseta {

void Supervisor::arm(Task task, CheckPurpose purpose, Time at, Outbox& out) const {
  out.arm(purpose == CheckPurpose::Health ? alarms_.health : alarms_.status, task, at);
}

void Supervisor::recover(Task task, const RunTask& run, Time started) {
  watched_[task] = {.run = run, .started = started};
}

void Supervisor::begin(Task task, const RunTask& run, Time now, Outbox& out) {
  const Ref<Supervision>& supervision = run.task->supervision;
  if (!supervision) return;
  Watched& watched = watched_.try_emplace(task, Watched{.run = run, .started = now}).first->second;
  watched.since = now;
  watched.known.check.kind = supervision->status.kind;
  if (supervision->completion_max > Duration{}) {
    out.arm(alarms_.deadline, task, watched.started + supervision->completion_max);
  }
  for (const CheckPurpose purpose : {CheckPurpose::Status, CheckPurpose::Health}) {
    const CheckTerms& check = supervision->check(purpose);
    if (check.kind != CheckKind::None) arm(task, purpose, now + check.delay, out);
  }
}

void Supervisor::end(Task task, Outbox& out) {
  if (watched_.erase(task) == 0) return;
  for (const std::uint32_t alarm : {alarms_.deadline, alarms_.status, alarms_.health}) {
    out.disarm(alarm, task);
  }
}

void Supervisor::check(Task task, CheckPurpose purpose, Outbox& out) const {
  out.check(watched_.at(task).run, purpose);
}

std::optional<Supervisor::News> Supervisor::hear(Task task, const TaskChecked& report, Time now,
                                                 Outbox& out) {
  const auto found = watched_.find(task);
  if (found == watched_.end()) return std::nullopt;
  Watched& watched = found->second;
  const CheckTerms& settings = watched.run.task->supervision->check(report.purpose);
  arm(task, report.purpose, now + std::max(settings.interval, kIntervalMin), out);
  const CheckResult result{settings.kind, report.value};
  auto change = report.purpose == CheckPurpose::Health ? on_health_check(watched, result, now)
                                                       : on_status_check(watched, result);
  if (change) ++watched.unacknowledged;
  return change;
}

void Supervisor::acknowledged(Task task) {
  const auto found = watched_.find(task);
  if (found != watched_.end()) found->second.unacknowledged = 0;
}

std::optional<Supervisor::News> Supervisor::on_status_check(Watched& watched,
                                                            const CheckResult& result) {
  if (result == watched.known.check || watched.unacknowledged >= kUnacknowledgedMax)
    return std::nullopt;
  watched.known.check = result;
  return News{StatusReason::TaskCheckStatusUpdated, make_ref(watched.known)};
}

std::optional<Supervisor::News> Supervisor::on_health_check(Watched& watched,
                                                            const CheckResult& result, Time now) {
  const Supervision& supervision = *watched.run.task->supervision;
  const bool healthy = result.healthy();
  if (healthy) {
    watched.was_healthy = true;
    watched.failures = 0;
    if (watched.known.healthy.value_or(false)) return std::nullopt;
  } else {
    if (!watched.was_healthy && now - watched.since < supervision.health_grace) return std::nullopt;
    ++watched.failures;
  }
  const bool hopeless = !healthy && watched.failures >= supervision.failures_max;
  if (watched.unacknowledged >= kUnacknowledgedMax && !hopeless) return std::nullopt;
  watched.known.healthy = healthy;
  return News{StatusReason::TaskHealthCheckStatusUpdated, make_ref(watched.known), hopeless};
}

Ref<StatusDetails> details_of(const Supervision& supervision, std::optional<bool> healthy) {
  const StatusDetails details{.healthy = healthy, .check = {.kind = supervision.status.kind}};
  return details == StatusDetails() ? nullptr : make_ref(details);
}

}  // namespace meseta
