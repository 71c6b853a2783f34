#include "backends/sim/checkers/drain_checker.hpp"

#include <algorithm>

#include "engine/master/declared_services.hpp"
#include "engine/master/state.hpp"

namespace meseta {

EventFilter DrainChecker::watched() const {
  return EventFilter::heard<Drain, Elected, Stored, DeclareServices>() |
         EventFilter::sent<Drain>() | EventFilter::wanted(Want::Verb::Persist);
}

void DrainChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  latest_ = std::max(latest_, what.now);
  if (what.event.body.is<Elected>()) elected_ = what.now;
  if (what.event.body.is<DeclareServices>()) {
    for (const DeclaredService& one : what.event.as<DeclareServices>().services)
      has_minimum_ = has_minimum_ || one.at_least > 0;
  }
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Persist) {
      const auto* const admitted = std::get_if<FrameworkAdmitted>(&*want.record);
      if (admitted != nullptr && admitted->info->drain_delay > Duration{}) {
        delays_[admitted->framework] = admitted->info->drain_delay;
      }
    } else if (want.verb == Want::Verb::Send && want.body.is<Drain>()) {
      check_drain(want, wants, what.target, now);
    } else if (want.verb == Want::Verb::Kill && what.event.body.is<Drain>()) {
      const auto& spared = what.event.as<Drain>().spared;
      const auto& kill = want.body.as<KillTask>();
      if (std::find(spared.begin(), spared.end(), kill.framework) == spared.end()) continue;
      violated(now, what.target, "drains: the spared task " + kill.task.str() + " is killed");
    }
  }
}

void DrainChecker::check_drain(const Want& order, std::span<const Want> wants, NodeId master,
                               Time now) {
  const auto& spared = order.body.as<Drain>().spared;
  if (spared.empty()) sparing_since_.erase(order.session);
  for (const FrameworkId framework : spared) {
    const std::string text = "drains: framework " + to_string(framework) + " is spared";
    if (!delays_.contains(framework)) return violated(now, master, text + " without a delay");
    if (has_minimum_ && !order.body.as<Drain>().terms.grace_max) continue;
    const Time end = std::max(
        sparing_since_.try_emplace(order.session, latest_).first->second + delays_[framework],
        elected_ + master::kDeclarationWait);
    const bool ends = std::any_of(wants.begin(), wants.end(), [&](const Want& want) {
      return want.verb == Want::Verb::Arm && want.at <= end &&
             want.kind == static_cast<std::uint32_t>(master::AlarmKind::Drain);
    });
    if (!ends) violated(now, master, text + " beyond its delay");
  }
}

}  // namespace meseta
