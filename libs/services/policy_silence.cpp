// This file has what ServicesPolicy does about instances whose agents do not report.
//
// A new leader waits a long time for agents that do not reregister, and meanwhile reports nothing
// about their tasks. So the policy marks an unconfirmed instance as unknown after kConfirmTimeout.
// It marks the instance as lost after the time in which a leader would have marked a silent agent
// unreachable.
//
// For as long as the master expects an agent to reregister, a lost instance of a job is not
// retried, and a lost instance that had to stop first gets no replacement. An instance with a
// binding waits for its agent without a time limit.
#include <algorithm>

#include "engine/base/number_text.hpp"
#include "services/job_runs.hpp"
#include "services/policy.hpp"

namespace meseta::services {

namespace {

constexpr Duration kConfirmTimeout = seconds(10);

void add_claims(const Instance& instance, std::vector<Reconcile::Claim>& claims) {
  if (instance.members.empty()) claims.push_back({instance.task, instance.agent});
  for (const Text& member : instance.members) claims.push_back({member, instance.agent});
}

bool is_awaited(const Service& service, const Instance& instance) {
  return instance.is_lost() ? service.terms.job || (service.stops_first() && service.has_slots())
                            : instance.lost_since != kTimeMax;
}

// Removes the instances that the service was waiting for and whose agents have been unreachable for
// longer than `absence`. Returns true if it removed any.
bool abandon_unreachable(Service& service, Duration absence, Time now) {
  if (service.has_slots()) return false;
  std::vector<Instance> given_up;
  std::erase_if(service.instances, [&](Instance& one) {
    if (!is_awaited(service, one)) return false;
    one.lost_since = std::min(one.lost_since, now);
    if (now - one.lost_since < absence) return false;
    given_up.push_back(one);
    return true;
  });
  for (const Instance& run : given_up) {
    if (!service.terms.job) break;
    note_run_end(service, run, TaskState::Unreachable,
                 run.hostname + " has been unreachable for " + print_duration(absence.ns), now);
  }
  return !given_up.empty();
}

}  // namespace

std::vector<Reconcile::Claim> ServicesPolicy::claims() const {
  close_gaps();
  std::vector<Reconcile::Claim> claims;
  for (const Service& service : state_.services) {
    for (const Instance& instance : service.instances) {
      if (!instance.is_lost()) add_claims(instance, claims);
    }
    for (const auto& [agent, prefetch] : service.progress.prefetches) {
      if (prefetch.task) add_claims(*prefetch.task, claims);
    }
  }
  for (const auto& [task, stray] : state_.strays) claims.push_back({task, stray.agent});
  return claims;
}

Time ServicesPolicy::check_unconfirmed(Time now, Calls& calls) {
  if (now < next_unconfirmed_check_) return next_unconfirmed_check_;
  // The wait is never shorter than the default timeout, because an agent can wait a minute before
  // it tries a new leader, however short the ping timeout is.
  const AgentTimeouts timeouts = host_->agent_timeouts();
  const Time lost_at = subscribed_at_ + std::max(timeouts.silence, AgentTimeouts().silence);
  std::vector<Reconcile::Claim> questions;
  std::vector<Reconcile::Claim> lost;
  for (Service& service : state_.services) {
    if (abandon_unreachable(service, timeouts.absence, now)) touch(service);
    for (Instance& instance : service.instances) {
      if (is_awaited(service, instance)) {
        add_claims(instance, questions);
      } else if (!instance.confirmed && !instance.is_lost()) {
        if (now >= subscribed_at_ + kConfirmTimeout && !std::exchange(instance.unknown, true))
          touch(service);
        add_claims(instance, now < lost_at ? questions : lost);
      }
    }
  }
  for (const Reconcile::Claim& claim : lost) {
    update({.agent = claim.agent,
            .task = claim.task,
            .state = TaskState::Unreachable,
            .latest_state = TaskState::Unreachable},
           now, calls);
  }
  next_unconfirmed_check_ = questions.empty() && lost.empty() ? kTimeMax : now + kConfirmTimeout;
  if (now < lost_at && !questions.empty())
    next_unconfirmed_check_ = std::min(next_unconfirmed_check_, lost_at);
  if (!questions.empty()) calls.reconcile(std::move(questions));
  return next_unconfirmed_check_;
}

void ServicesPolicy::schedule_unconfirmed_check(Time now) {
  next_unconfirmed_check_ = std::min(next_unconfirmed_check_, now + kConfirmTimeout);
}

}  // namespace meseta::services
