// The functions in this file are the master's part in keeping each team within its resource limit.
//
// The allocator offers a team no more than is left of its limit (see allocator/team_books.hpp). The
// master adds these rules:
//
//  1. After every event, a team has no offers of a resource for which it is above its limit. So a
//     launch cannot take the team above its limit, and launches need no check of their own. No task
//     is killed.
//  2. A reservation is refused if it would take a team above its limit, no matter who makes it.
//  3. A reservation by a team is refused if it would take a role above its quota limit.
//  4. A team can reserve only under its own principals, including through the operator API.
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

// A Reserver is the framework or operator that requests an operation on resources, such as RESERVE.
struct Reserver {
  Text principal;
  // The requesting framework, or null if an operator makes the request.
  const FrameworkRecord* framework = nullptr;
  Text role = {};  // The role to which the resources were offered. It is empty for an operator.
};

// If `operation` is a RESERVE and `caller` belongs to a team, returns it with `caller` as the
// principal of each new reservation that names none. Otherwise returns it unchanged.
[[nodiscard]] Operation with_team_principal(const State& m, const Text& caller,
                                            Operation operation);
// Returns an error if the conversion would take a team above its limit, if it lets a team take a
// role above its quota limit, or if a team reserves under another principal. Outstanding offers do
// not count toward the limits, because they can be rescinded.
[[nodiscard]] Result<void> check_reservations(const State& m, const Reserver& by,
                                              const Conversion& conversion);
// Rescinds offers as needed, if a team's new reservations have put a role above its quota limit.
void rescind_for_reserved(State& m, const Reserver& by, const Resources& reserved,
                          const Turn& turn);

// Returns the usage of each team that has a limit.
[[nodiscard]] std::vector<TeamUse> team_use(const State& m);

// Returns the name of the namespace that the framework runs, or an empty text if it runs none.
[[nodiscard]] inline Text namespace_of(const FrameworkInfo& info) {
  return info.drain_delay > Duration{} ? info.name : Text();
}

}  // namespace meseta::master
