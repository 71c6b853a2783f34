#include "model/components/simulated_services.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "model/components/route_news.hpp"
#include "model/components/scenario_components.hpp"
#include "model/components/simulated_team.hpp"
#include "model/components/unwrap.hpp"
#include "model/workload/task_script.hpp"
#include "services/framework_subscription.hpp"
#include "services/policy.hpp"

namespace meseta {

namespace {

constexpr Duration kLongerThanAnyRun = days(7'300);

// Returns true if the change would deploy a broken version of a service that has no stable version
// yet. This can happen when faults delay the first version. There would be no version to roll back
// to, so no scheduler could recover.
bool breaks_too_early(const services::Change& change, const services::State& state) {
  return std::any_of(change.subjects.begin(), change.subjects.end(), [&](const auto& subject) {
    const services::Service* const service = state.find(subject.name);
    return service != nullptr && !service->terms.job && !service->stable && subject.simulated &&
           subject.simulated->outcome != services::Behavior::Outcome::Works;
  });
}

}  // namespace

SimulatedServices::SimulatedServices(std::span<const services::Change> changes, bool preemption,
                                     services::AgentTimeouts timeouts)
    : remaining_changes_(changes),
      preemption_(preemption),
      timeouts_(timeouts),
      namespace_(changes.empty() ? "" : changes.front().stack.space),
      team_(std::make_shared<SimulatedTeam>()) {}

SimulatedServices& SimulatedServices::of(const ScenarioComponents& cast) {
  const auto& policy =
      static_cast<const services::ServicesPolicy&>(*cast.policy(*cast.services_index()));
  return static_cast<SimulatedServices&>(policy.host());
}

// A simulated process does not retry after the master refuses its subscription. The retry pause
// therefore never applies, and should_subscribe() can be called with a time of zero.
Ref<FrameworkInfo> SimulatedServices::subscription_info(const FrameworkInfo& base_info,
                                                        const services::State& state) {
  if (subscription_) {
    static_cast<void>(subscription_->should_subscribe(state, Time{}));
    return subscription_->info();
  }
  // Real hosts apply the first change before they subscribe. Here the policy applies it later, so
  // the roles are computed from a copy of the state that includes the change.
  services::State wanted = state;
  unwrap(services::make_change(remaining_changes_.front(), wanted));
  subscription_ = std::make_shared<services::FrameworkSubscription>(
      services::FrameworkSubscription::Options{.info = base_info});
  const bool subscribes = subscription_->should_subscribe(wanted, Time{});
  CHECK(subscribes);
  return subscription_->info();
}

void SimulatedServices::note_subscribed(FrameworkId id) {
  subscription_->note_subscribed(to_string(id));
}

Text SimulatedServices::payload(const services::Service& service, const services::TaskSpec& task,
                                const services::Instance&) {
  using Ending = services::Behavior::Outcome;
  const services::Behavior& behavior = task.simulated;
  switch (behavior.outcome) {
    case Ending::Fails:
      return encode({.runs = behavior.after, .outcome = TaskScript::Outcome::Fail});
    case Ending::Unhealthy:
      return encode({.outcome = TaskScript::Outcome::Unhealthy});
    case Ending::Works:
      break;
  }
  // A service instance gets a very long run time instead of hanging, because a task that hangs
  // would not end immediately when it is killed.
  return encode({.runs = service.terms.job ? behavior.after : kLongerThanAnyRun});
}

services::Owner SimulatedServices::owner() const {
  return namespace_.empty() ? services::Owner()
                            : services::Owner{.name = namespace_, .in_cluster = true};
}

services::Payloads SimulatedServices::payloads(const services::InstanceFacts& facts) {
  services::Payloads result = Host::payloads(facts);
  result.companions.assign(facts.task.before.size(), encode({.runs = milliseconds(100)}));
  result.companions.insert(result.companions.end(), facts.task.sidecars.size(),
                           encode({.runs = kLongerThanAnyRun}));
  return result;
}

bool SimulatedServices::is_routed(const services::NetworkEntry& entry) {
  return !routed_ || routed_->contains(route_update(entry, true));
}

void SimulatedServices::on_route_update(std::uint64_t update) {
  if (!routed_) return;
  routed_->erase(update | 1U);
  if ((update & 1U) != 0) routed_->insert(update);
}

Time SimulatedServices::make_changes(services::State& state, Time now) {
  start_ = std::min(start_, now);  // A fault can set the clock back.
  const Time attended = team_->run_maintenance(state, now);
  for (; !remaining_changes_.empty() && !state.held;
       remaining_changes_ = remaining_changes_.subspan(1)) {
    if (now < start_ + remaining_changes_.front().at)
      return std::min(attended, start_ + remaining_changes_.front().at);
    if (breaks_too_early(remaining_changes_.front(), state)) continue;
    team_->request_change(remaining_changes_.front(), state);
  }
  return attended;
}

}  // namespace meseta
