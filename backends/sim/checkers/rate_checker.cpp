#include "backends/sim/checkers/rate_checker.hpp"

#include <set>
#include <string>

#include "engine/event/calls.hpp"
#include "engine/event/print.hpp"

namespace meseta {

namespace {

bool may_serve_calls(const Body& body) {
  return body.is<Alarm>() || body.is<Ack>() || body.is<Accept>() || body.is<Kill>() ||
         body.is<Reconcile>();
}

}  // namespace

std::optional<RateChecker::Limit> RateChecker::limit(const Text& principal) const {
  for (const RateLimit& own : limits_.limits) {
    if (own.principal != principal) continue;
    return own.interval ? std::optional<Limit>({principal, *own.interval}) : std::nullopt;
  }
  if (!limits_.aggregate_default_interval) return std::nullopt;
  return Limit{{}, *limits_.aggregate_default_interval};
}

void RateChecker::served(FrameworkId framework, Time local, Time now) {
  const Ref<FrameworkInfo> info = ledger_.info(framework);
  if (!info) return;
  const std::optional<Limit> limit = this->limit(info->principal);
  if (!limit) return;
  const auto [latest, fresh] = latest_.try_emplace(limit->principal, local);
  if (fresh) return;
  const Duration since = local - latest->second;
  latest->second = local;
  if (since >= limit->interval) return;
  violated(now, ledger_.leader(),
           "rate: the master served two calls of '" + info->principal.str() + "' within " +
               print_seconds(since.ns) + ", but its limit is one every " +
               print_seconds(limit->interval.ns));
}

EventFilter RateChecker::watched() const {
  return EventFilter::heard<Elected, Stored>() |
         EventFilter::sent<AckForward, KillTask, RunTask, RunTaskGroup, UpdateForward>();
}

void RateChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  if (what.target != ledger_.leader()) return;
  const Body& body = what.event.body;
  if (body.is<Elected>() || body.is<Stored>()) {
    const RateLimits& limits = ledger_.rate_limits() ? *ledger_.rate_limits() : initial_limits_;
    if (body.is<Elected>() || limits != limits_) latest_.clear();
    limits_ = limits;
  }
  if (!may_serve_calls(body)) return;
  // One call can launch many tasks or get many answers, so these effects count as one call per
  // framework.
  std::set<FrameworkId> launched;
  std::set<FrameworkId> answered;
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    const Body& sent = want.body;
    if (sent.is<AckForward>()) served(sent.as<AckForward>().framework, what.now, now);
    if (sent.is<KillTask>() && !sent.as<KillTask>().preemption)
      served(sent.as<KillTask>().framework, what.now, now);
    if (sent.is<RunTask>()) launched.insert(sent.as<RunTask>().framework);
    if (sent.is<RunTaskGroup>()) launched.insert(sent.as<RunTaskGroup>().framework);
    if (!sent.is<UpdateForward>()) continue;
    const StatusUpdate& status = sent.as<UpdateForward>().status;
    if (status.reason == StatusReason::Reconciliation) answered.insert(status.framework);
  }
  for (const FrameworkId framework : launched) served(framework, what.now, now);
  for (const FrameworkId framework : answered) served(framework, what.now, now);
}

}  // namespace meseta
