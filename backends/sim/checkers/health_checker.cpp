#include "backends/sim/checkers/health_checker.hpp"

#include <algorithm>

#include "backends/sim/world.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/shared_data.hpp"
#include "services/host.hpp"

namespace meseta {

namespace {

constexpr Duration kHealthPollInterval = seconds(2);
// The time allowed for a registry write, a status update and one step of the services policy.
constexpr Duration kUpdateDelay = seconds(30);

bool keeps_updates_timely(FaultSpec::Kind kind) {
  using enum FaultSpec::Kind;
  return kind == Lose || kind == Crash || kind == FailChecks || kind == FailLaunches ||
         kind == KillTasks || kind == FailCard || kind == FailImages || kind == TakeRoom;
}

}  // namespace

HealthChecker::HealthChecker(const World& world) : world_(world) {
  const Scenario& scenario = world.scenario();
  const Duration ping = scenario.policy.agent_ping_timeout;
  silence_max_ = std::max(ping * (scenario.policy.max_agent_ping_timeouts + 1),
                          services::AgentTimeouts().silence) +
                 kUpdateDelay;
  for (const FaultSpec& fault : scenario.faults) {
    const Time at = world.start() + fault.at;
    if (!keeps_updates_timely(fault.kind)) listed_until_ = std::min(listed_until_, at);
    if (fault.kind != FaultSpec::Kind::FailChecks) kills_until_ = std::min(kills_until_, at);
  }
  if (scenario.policy.preemption.enabled) kills_until_ = world.start();
}

// The checker has no timer, so it watches the alarms of all components in order to be called
// regularly.
EventFilter HealthChecker::watched() const {
  return EventFilter::heard<Boot, Alarm, Elected, Subscribed>();
}

void HealthChecker::gone(const Run& run, Time now) {
  if (now < listed_until_ && !services::service_of(run.task.name).empty())
    gone_[run.task.name] = now;
}

void HealthChecker::handled(const Handled& what, std::span<const Want>, Time now) {
  const Event& event = what.event;
  const std::uint32_t own = *world_.cast().services_index();
  const bool boots = event.body.is<Boot>() && event.as<Boot>().role == Boot::Role::Scheduler &&
                     event.as<Boot>().index == own;
  if (boots) node_ = what.target;
  if (boots || event.body.is<Elected>()) subscribed_ = kTimeMax;
  if (event.body.is<Subscribed>() && what.target == node_) subscribed_ = now;
  if (now < next_check_ || now >= listed_until_ || subscribed_ == kTimeMax) return;
  next_check_ = now + kHealthPollInterval;
  const Master* const leader = world_.leader();
  if (leader == nullptr || !leader->leading() || world_.scheduler(own) == nullptr) return;
  for (const services::Service& service : world_.cast().services()->services) {
    if (service.terms.job) continue;
    check_listed(service, now);
    if (now < kills_until_) check_kills(service, now);
  }
}

void HealthChecker::check_listed(const services::Service& service, Time now) {
  for (const services::Instance& one : service.instances) {
    const auto gone = one.listed() ? gone_.find(one.task) : gone_.end();
    if (gone == gone_.end() || now - std::max(gone->second, subscribed_) <= silence_max_) continue;
    violated(now, node_,
             "health: " + one.task.str() + " is listed as healthy, but has been gone for " +
                 std::to_string((now - gone->second) / seconds(1)) + " s");
    gone_.erase(gone);
  }
}

void HealthChecker::check_kills(const services::Service& service, Time now) {
  if (service.stage != services::Service::Stage::Done || services::has_transfers(service) ||
      services::paused_owner(*world_.cast().services(), service) != nullptr ||
      service.target.task.simulated.outcome != services::Behavior::Outcome::Works) {
    complete_.erase(service.name);
    return;
  }
  const std::uint32_t wanted = service.terms.instances;
  const auto served = std::count_if(service.instances.begin(), service.instances.end(),
                                    [](const auto& one) { return one.live() && one.proven; });
  Complete& last = complete_[service.name];
  if (served >= wanted) last = {service.target.number, wanted, now};
  if (served + 2 > wanted || last.version != service.target.number || last.instances != wanted ||
      now - last.at >= service.terms.update.timeout) {
    return;
  }
  violated(now, node_,
           "health: failing checks have left only " + std::to_string(served) + " of the " +
               std::to_string(wanted) + " instances of " + service.name);
  last = {};
}

}  // namespace meseta
