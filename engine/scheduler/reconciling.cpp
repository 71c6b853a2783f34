// This file decides when the driver reconciles. After a subscription, the driver asks about all
// tasks that the master knows, and then by name about the policy's tasks that have no answer yet.
// It starts over after an interval. In this way it also learns of tasks that the policy considers
// lost. If such a task reappeared with its agent unnoticed, it would hold its resources forever. No
// alarm is set while there are no tasks and none was lost recently.
#include <algorithm>

#include "engine/scheduler/driver.hpp"

namespace meseta {

void Driver::begin_reconciliation(Time now, Outbox& out) {
  // A framework that has just received its id cannot have tasks that the policy does not know.
  const bool is_new = last_ticket_ > 0 && last_reconciliation_ == Time{};
  last_reconciliation_ = now;
  reconciliation_.begin(policy_.claims());
  has_tasks_ = reconciliation_.active() || now < reconcile_lost_until_;
  if (has_tasks_ || !is_new) out.send(link_.session(), Reconcile{});
  if (!reconciliation_.active()) return finish_reconciliation(out);
  wait_for_answers(now, out);
}

void Driver::retry_reconciliation(Time now, Outbox& out) {
  out.send(link_.session(), Reconcile{reconciliation_.open()});
  wait_for_answers(now, out);
}

void Driver::wait_for_answers(Time now, Outbox& out) {
  arm_reconciliation(std::min(now + reconciliation_.wait(), next_reconciliation()), out);
}

// Ends the current reconciliation once the master has answered about all of the policy's tasks, and
// schedules the next one if needed.
void Driver::finish_reconciliation(Outbox& out) {
  reconciliation_.stop();
  if (has_tasks_ && next_reconciliation() < kTimeMax) {
    return arm_reconciliation(next_reconciliation(), out);
  }
  stop_reconciliation(out);
}

// Records that the framework may have tasks, and schedules the periodic reconciliation if it was
// not scheduled yet.
void Driver::expect_tasks(Time now, Outbox& out) {
  if (has_tasks_) return;
  has_tasks_ = true;
  last_reconciliation_ = now;
  finish_reconciliation(out);
}

// Keeps the periodic reconciliation running after a task was reported lost. That is the only way in
// which a framework that is not partition-aware learns that the task has reappeared.
void Driver::on_lost_task(Time now, Outbox& out) {
  reconcile_lost_until_ = now + options_.lost_tasks_sought;
  if (reconcile_lost_until_ > now) expect_tasks(now, out);
}

Time Driver::next_reconciliation() const {
  const Duration interval = options_.reconciliation_interval;
  return interval > Duration{} ? last_reconciliation_ + interval : kTimeMax;
}

void Driver::arm_reconciliation(Time at, Outbox& out) {
  out.arm(static_cast<std::uint32_t>(AlarmKind::Reconcile), 0, at);
  reconcile_armed_ = true;
}

void Driver::stop_reconciliation(Outbox& out) {
  reconciliation_.stop();
  if (reconcile_armed_) out.disarm(static_cast<std::uint32_t>(AlarmKind::Reconcile), 0);
  reconcile_armed_ = false;
}

}  // namespace meseta
