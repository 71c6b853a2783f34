#include "services/instance.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "engine/base/check.hpp"
#include "services/reconcile/end_cause.hpp"

namespace meseta::services {

void Instance::hear(const StatusUpdate& status, Time now) {
  confirmed = true;
  unknown = false;
  lost_since = kTimeMax;
  if (phase == Phase::Lost) {
    phase = healthy ? Phase::Running : Phase::Launched;
    unchanged = now;
    replaced = false;
  }
  // Only RUNNING changes the phase here, because a repeated STARTING update can arrive after the
  // RUNNING update that answered a reconciliation.
  if (phase == Phase::Stopping || status.state != TaskState::Running) return;
  phase = Phase::Running;
  started = true;
  const std::optional<bool> reported = status.details ? status.details->healthy : std::nullopt;
  if (status.details && status.details->check.kind == CheckKind::Tcp)
    port_closed = !status.details->check.healthy();
  bool passes = reported.value_or(healthy);
  if (reported == true) {
    failed_checks = 0;
    check_failure.clear();
  } else if (reported && status.reason == StatusReason::TaskHealthCheckStatusUpdated) {
    if (!status.message.empty()) check_failure = reason_in(status);
    // An agent repeats an update until it is acknowledged, so each update id is counted only once.
    if (std::exchange(latest_check, status.uuid) != status.uuid) ++failed_checks;
    passes = healthy && failed_checks < 2;
  } else if (reported) {
    // This update reports a failed check but is not a new check result. If no failure was counted,
    // the number of failures is unknown, so the instance counts as unhealthy.
    passes = healthy && failed_checks == 1;
    failed_checks = std::max(failed_checks, 1U);
  }
  const bool is_healthy = !checked || (passes && !port_closed);
  if (is_healthy != healthy) unchanged = now;
  healthy = is_healthy;
}

void Instance::note_lost() {
  CHECK(!is_stopping());
  phase = Phase::Lost;
  draining = stop_blocked = false;
  kill_at = kTimeMax;
}

void Instance::note_reachable() {
  if (is_lost()) phase = has_run() ? Phase::Running : Phase::Launched;
}

void Instance::note_possible_start() {
  if (is_starting()) phase = Phase::Running;
}

void Instance::stop() {
  phase = Phase::Stopping;
  draining = false;
  kill_at = kTimeMax;
}

Text task_name(const std::string& service, std::uint64_t number) {
  return Text(service + "." + std::to_string(number));
}

std::string service_of(const Text& task) {
  const std::string_view name = task.view();
  const std::size_t dot = name.find('.');
  return dot == std::string_view::npos ? "" : std::string(name.substr(0, dot));
}

Text instance_of(const Text& task) {
  const std::string_view name = task.view();
  const std::size_t second = name.find('.', name.find('.') + 1);
  return second == std::string_view::npos ? task : Text(name.substr(0, second));
}

std::uint64_t launch_number_of(const Text& task) {
  const std::string_view name = task.view();
  const std::size_t dot = name.find('.');
  std::uint64_t number = 0;
  if (dot != std::string_view::npos) {
    std::from_chars(name.data() + dot + 1, name.data() + name.size(), number);
  }
  return number;
}

}  // namespace meseta::services
