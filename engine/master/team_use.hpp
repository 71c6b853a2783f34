// TeamUse reports how much of its limit a team uses. It is used to explain why a task is waiting.
#pragma once

#include "engine/resources/quantities.hpp"
#include "engine/resources/team_settings.hpp"

namespace meseta {

struct TeamUse {
  TeamSettings terms;
  // The resources that the team's tasks use, plus those that it has reserved. Offers do not count.
  Quantities used;
  // How much more the team might be using on agents that have not reregistered with a new leader
  // yet.
  Quantities awaited;
};

}  // namespace meseta
