#include "backends/sim/checkers/succession_checker.hpp"

#include "engine/event/calls.hpp"
#include "engine/event/scheduler_events.hpp"
#include "engine/master/frameworks.hpp"

namespace meseta {

EventFilter SuccessionChecker::watched() const {
  return EventFilter::heard<FrameworkError>() | EventFilter::sent<Subscribe>();
}

void SuccessionChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  const bool replaced =
      body.is<FrameworkError>() && body.as<FrameworkError>().message == Text(master::kFailedOver);
  if (replaced && subscribed_[what.target] == what.event.session) {
    violated(now, what.target,
             "succession: the newest process of a framework was told that another one replaced it");
  }
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Send && want.body.is<Subscribe>()) {
      subscribed_[what.target] = want.session;
    }
  }
}

}  // namespace meseta
