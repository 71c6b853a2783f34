// This file has what ServicesPolicy does while its state is on hold after a restore.
// reconcile/recovery.hpp describes the rules.
#include "services/policy.hpp"
#include "services/reconcile/recovery.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

// How often a held state is checked. It must be polled, because no event signals that a job's
// scheduled time has passed.
constexpr Duration kHeldCheckInterval = seconds(1);
// How long the running tasks must match the stored state before the hold ends. This gives the last
// agent time to report its other tasks.
constexpr Duration kHoldSettleTime = seconds(2);

}  // namespace

// Records a status update while the state is on hold. No instance is added or removed, so that the
// next leader finds the same differences from the backup.
void ServicesPolicy::update_while_held(Instance* instance, const StatusUpdate& status, Time now) {
  if (is_present(status.state)) {
    deferred_.erase(status.task);
    if (instance == nullptr) return note_stray(status);
    if (instance->task == status.task && !instance->is_abandoned()) instance->hear(status, now);
    return;
  }
  state_.strays.erase(status.task);
  if (instance == nullptr) return;
  // Keep the first terminal update, because it has the cause of the end, which the answer to a
  // later reconciliation lacks.
  StatusUpdate& known = deferred_.try_emplace(status.task, status).first->second;
  if (!is_terminal(known.state)) known = status;
  if (instance->task != status.task) return;
  instance->confirmed = false;
  instance->ended = is_terminal(known.state);
}

Time ServicesPolicy::step_while_held(Time now, Calls& calls) {
  const Time wall = host_->wall_time(now);
  bool differs = !state_.strays.empty();
  for (Service& service : state_.services) {
    for (Instance& instance : service.instances) instance.unknown = !instance.confirmed;
    const std::string before = service.waits.empty() ? "" : service.waits.front().what;
    service.waits.clear();
    const std::string difference = difference_of(state_, service, wall);
    if (!difference.empty()) note_wait(service, {ConditionKind::Held, difference});
    differs = differs || !difference.empty();
    if (difference != before) touch(service);
  }
  kill_unwanted_strays(calls);
  calls.suppress();
  static_cast<void>(offers_.answer(calls));
  matching_since_ = differs ? kTimeMax : std::min(matching_since_, now);
  if (differs || now < matching_since_ + kHoldSettleTime) return now + kHeldCheckInterval;
  resume(state_, Change::Kind::ResumeStored, {.at = wall});
  return now;
}

}  // namespace meseta::services
