#include "backends/sim/checkers/minimum_checker.hpp"

#include <algorithm>

#include "services/state.hpp"

namespace meseta {

EventFilter MinimumChecker::watched() const {
  return EventFilter::heard<DeclareServices, Elected, Drain>() |
         EventFilter::sent<Drain, KillTask>();
}

std::uint32_t MinimumChecker::at_least_of(const Text& task) const {
  const services::State* const state = cast_.services();
  if (state == nullptr || !state->gaps.empty() || services::instance_of(task) != task) return 0;
  const services::Service* const service = state->find(services::service_of(task));
  return service == nullptr || service->removed ? 0 : service->terms.at_least;
}

void MinimumChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Event& event = what.event;
  if (event.body.is<Elected>()) {
    informed_leader_ = {};
    victims_.clear();
  }
  if (event.body.is<DeclareServices>() && !event.as<DeclareServices>().services.empty())
    informed_leader_ = what.target;
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Send && want.body.is<Drain>()) {
      if (what.target != informed_leader_ || want.body.as<Drain>().terms.grace_max)
        unguarded_.insert(want.session);
    } else if (want.verb == Want::Verb::Send && want.body.is<KillTask>()) {
      const KillTask& kill = want.body.as<KillTask>();
      if (kill.preemption && what.target == informed_leader_)
        check_preemption(kill.task, what.target, now);
    } else if (want.verb == Want::Verb::Kill && event.body.is<Drain>()) {
      const Text& task = want.body.as<KillTask>().task;
      if (unguarded_.contains(event.session) || at_least_of(task) == 0) continue;
      violated(now, what.target, "at_least: an unforced drain killed " + task.str());
    }
  }
}

void MinimumChecker::check_preemption(const Text& victim, NodeId master, Time now) {
  const std::uint32_t least = at_least_of(victim);
  if (least == 0 || !victims_.insert(victim).second) return;
  const services::Service& service = *cast_.services()->find(services::service_of(victim));
  std::uint32_t others = 0;
  bool serves = false;
  for (const services::Instance& one : service.instances) {
    if (one.task == victim) serves = one.is_reliable() && !one.checked;
    others += victims_.contains(one.task) ? 0U : 1U;
  }
  if (!serves || others >= least) return;
  violated(now, master,
           "at_least: the preemption of " + victim.str() + " leaves " + std::to_string(others) +
               " instances, but the minimum is " + std::to_string(least));
}

}  // namespace meseta
