// Team limits are the master's part in keeping each team within its limit.
//
// The allocator offers a team no more than its room (allocator/team_books.hpp). The master adds:
//
//  1. After every event, a team has no offer of a resource for which it is above its limit. So no
//     launch can take it above the limit, and no launch needs a check of its own. No task is
//     killed.
//  2. A reservation is refused if it would take a team above its limit, whoever makes it.
//  3. A reservation by a team is refused if it would take a role above its quota limit.
//  4. A team reserves only in its own name, also through the operator API.
#pragma once

#include <vector>

#include "engine/event/policy_calls.hpp"
#include "engine/master/conversion.hpp"
#include "engine/master/state.hpp"
#include "engine/master/team_use.hpp"

namespace meseta::master {

void on(State& m, const UpdateTeams& call, const Turn& turn);

// Rescinds offers to each team that is above its limit. The master calls it after each event.
void rescind_for_teams(State& m, const Turn& turn);

// A Reserver is the framework or the operator that converts resources.
struct Reserver {
  Text principal;
  const FrameworkRecord* framework = nullptr;  // Null for an operator.
  Text role = {};                              // The role of the framework's offers.
};

// Gives the reservations of a team's operation the caller's principal, where they have none.
[[nodiscard]] Operation in_name_of_team(const State& m, const Text& caller, Operation operation);
// Refuses a conversion that breaks one of the rules 2 to 4. Outstanding offers do not count,
// because they can be rescinded.
[[nodiscard]] Result<void> check_reservations(const State& m, const Reserver& by,
                                              const Conversion& conversion);
// Rescinds the offers that a team's new reservations have put above the quota limit of a role.
void rescind_for_reserved(State& m, const Reserver& by, const Resources& reserved,
                          const Turn& turn);

// Returns the teams that have a limit.
[[nodiscard]] std::vector<TeamUse> team_use(const State& m);

// Returns the name of the namespace that the framework runs, or an empty text if it runs none.
[[nodiscard]] inline Text namespace_of(const FrameworkInfo& info) {
  return info.drain_delay > Duration{} ? info.name : Text();
}

}  // namespace meseta::master
