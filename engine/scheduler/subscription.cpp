#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/probe.hpp"
#include "engine/scheduler/driver.hpp"

namespace meseta {

Driver::Driver(Options options, SchedulerPolicy& policy)
    : options_(std::move(options)),
      policy_(policy),
      link_({.backoff = options_.subscription_backoff,
             .backoff_max = options_.subscription_backoff_max,
             .alarm = static_cast<std::uint32_t>(AlarmKind::Link)}),
      reconciliation_({.backoff = options_.reconciliation_backoff,
                       .backoff_max = options_.reconciliation_backoff_max}) {
  CHECK(options_.info);
  CHECK(!options_.info->roles.empty());
  CHECK(options_.reconciliation_interval == Duration{} ||
        options_.reconciliation_interval >= options_.reconciliation_backoff_max);
}

void Driver::on_boot(const Boot& boot, Time now, Outbox& out) {
  for (const Record& record : boot.records) {
    if (const auto* identity = std::get_if<FrameworkIdentity>(&record)) id_ = identity->framework;
  }
  id_durable_ = id_.valid();
  Calls calls(*this, now, out);
  policy_.started(now, calls);
}

void Driver::on_alarm(const Alarm& alarm, Time now, Outbox& out) {
  switch (static_cast<AlarmKind>(alarm.kind)) {
    case AlarmKind::Link:
      if (link_.alarm(now, out)) subscribe(out);
      return;
    case AlarmKind::Reconcile:
      reconcile_armed_ = false;
      if (now >= next_reconciliation()) return begin_reconciliation(now, out);
      return retry_reconciliation(now, out);
    case AlarmKind::Policy: {
      Calls calls(*this, now, out);
      return policy_.woken(now, calls);
    }
  }
}

void Driver::on_leader_is(const LeaderIs& report, Time now, Outbox& out) {
  if (link_.leader_is(report, out)) disconnect(now, out);
}

void Driver::on_session_opened(const SessionOpened& report, Time now, Outbox& out) {
  if (link_.opened(report, now, out)) subscribe(out);
}

void Driver::on_session_closed(const SessionClosed& report, Time now, Outbox& out) {
  if (link_.closed(report, now, out)) disconnect(now, out);
}

// Sends Subscribe. A role with a demand subscribes as suppressed, and is revived after the demand
// has been sent. Otherwise the role would first be offered all agents.
void Driver::subscribe(Outbox& out) {
  sent_suppressed_ = suppressed_;
  for (const auto& [role, demand] : demands_) {
    const auto at = std::lower_bound(sent_suppressed_.begin(), sent_suppressed_.end(), role);
    if (at == sent_suppressed_.end() || *at != role) sent_suppressed_.insert(at, role);
  }
  out.send(
      link_.session(),
      Subscribe{.framework = id_, .info = options_.info, .suppressed_roles = sent_suppressed_});
}

void Driver::on_subscribed(const Subscribed& message, Time now, Outbox& out) {
  if (state_ != SubscriptionState::Unsubscribed)
    return;  // Ignore the answer to a duplicate Subscribe.
  // Ignore an answer that is meant for another framework id.
  if (id_.valid() && message.framework != id_) return;
  link_.answered(out);
  id_ = message.framework;
  if (id_durable_) return finish_subscription(now, out);

  state_ = SubscriptionState::Storing;
  // A write of the id that began during an earlier session is still in progress.
  if (pending_ticket_ != 0) return;
  pending_ticket_ = ++last_ticket_;
  out.persist(pending_ticket_, FrameworkIdentity{id_});
}

void Driver::on_stored(const Stored& report, Time now, Outbox& out) {
  if (report.ticket != pending_ticket_) return;
  pending_ticket_ = 0;
  id_durable_ = true;
  if (state_ == SubscriptionState::Storing) finish_subscription(now, out);
}

void Driver::on_store_failed(const StoreFailed& report, Time now, Outbox& out) {
  if (report.ticket != pending_ticket_) return;
  PROBE("framework: the disk fails");
  pending_ticket_ = 0;
  if (state_ != SubscriptionState::Storing) return;
  // Reconnect to the master. The next subscription retries the write.
  disconnect(now, out);
  link_.restart(now, out);
}

void Driver::finish_subscription(Time now, Outbox& out) {
  state_ = SubscriptionState::Subscribed;
  resend_requests(out);
  begin_reconciliation(now, out);
  Calls calls(*this, now, out);
  policy_.subscribed(id_, now, calls);
  for (const Event& event : std::exchange(deferred_messages_, {})) {
    // Check the session each time, because an earlier queued message may have ended it.
    if (link_.is(event.session)) on_message(event, now, out);
  }
}

// Brings the master up to date after a subscription. It sends the demands, the changes to the
// suppressed roles since Subscribe was sent, and the kills that the previous session may have lost.
void Driver::resend_requests(Outbox& out) {
  for (const auto& [role, demand] : demands_) out.send(link_.session(), RequestOffers{demand});
  std::vector<Text> roles;
  std::set_difference(sent_suppressed_.begin(), sent_suppressed_.end(), suppressed_.begin(),
                      suppressed_.end(), std::back_inserter(roles));
  if (!roles.empty()) out.send(link_.session(), Revive{std::exchange(roles, {})});
  std::set_difference(suppressed_.begin(), suppressed_.end(), sent_suppressed_.begin(),
                      sent_suppressed_.end(), std::back_inserter(roles));
  if (!roles.empty()) out.send(link_.session(), Suppress{std::move(roles)});
  for (const auto& [task, agent] : pending_kills_) out.send(link_.session(), Kill{task, agent});
}

void Driver::disconnect(Time now, Outbox& out) {
  const bool was_subscribed = state_ == SubscriptionState::Subscribed;
  state_ = SubscriptionState::Unsubscribed;
  deferred_messages_.clear();
  stop_reconciliation(out);
  if (!was_subscribed) return;
  Calls calls(*this, now, out);
  policy_.disconnected(now, calls);
}

void Driver::on_framework_error(const FrameworkError& message, Time now, Outbox& out) {
  end(out);
  Calls calls(*this, now, out);
  policy_.refused(message.message, now, calls);
}

void Driver::end(Outbox& out) {
  state_ = SubscriptionState::Ended;
  deferred_messages_.clear();
  stop_reconciliation(out);
  link_.suspend(out);
}

}  // namespace meseta
