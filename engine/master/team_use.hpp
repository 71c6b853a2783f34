// TeamUse is how much of its limit a team has taken. It serves to explain why a task waits.
#pragma once

#include "engine/resources/quantities.hpp"
#include "engine/resources/team_terms.hpp"

namespace meseta {

struct TeamUse {
  TeamTerms terms;
  Quantities used;     // What its tasks use and what it has reserved. Offers do not count.
  Quantities awaited;  // What it may also use on the agents that a new leader has not heard from.
};

}  // namespace meseta
