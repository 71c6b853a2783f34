// subscribe() takes the driver on a stage from its start to its subscription.
#pragma once

#include "tests/builders/stage.hpp"

namespace meseta {

inline void subscribe(Stage& stage, SessionId session, FrameworkId framework = {7, 1}) {
  constexpr NodeId kLeader{5};
  stage.report(Boot{Boot::Role::Scheduler});
  stage.report(LeaderIs{kLeader, {7}});
  stage.report(SessionOpened{kLeader, session});
  stage.say(session, Subscribed{framework});
  stage.store();
}

}  // namespace meseta
