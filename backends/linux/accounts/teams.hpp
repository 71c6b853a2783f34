// Teams are the principals that the --teams flag restricts, in a cluster that was set up without
// `meseta init`.
//
// Each listed principal has the same rights as a team account, provided that the ACLs also permit
// the action. Principals that are not listed are not affected.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"
#include "engine/authorizer/authorization_policy.hpp"
#include "engine/resources/team_settings.hpp"

namespace meseta::accounts {

// Parses the value of --teams, a JSON object that maps each principal to its rights.
[[nodiscard]] Result<Accounts> parse_teams(const std::string& json);

// Reads the key `limit` of `object` into `to.limit`. Does nothing if the key is missing.
[[nodiscard]] Result<void> read_limit(Json object, Account& to);

// Returns all teams in the form that the engine uses, including teams without a limit.
[[nodiscard]] std::vector<TeamSettings> team_terms(const Accounts& accounts);

// Returns an authorization policy that restricts the principals in `teams` to their rights. If
// `also` is not null, a request is permitted only if that policy permits it too.
[[nodiscard]] std::shared_ptr<const AuthorizationPolicy> team_policy(
    std::shared_ptr<const Accounts> teams, std::shared_ptr<const AuthorizationPolicy> also);

// Returns the team whose restrictions apply to a framework's tasks, or null if there is none. This
// is the team named `principal`, or else a team that may deploy the namespace `space`. The second
// case is needed because a namespace's owner can differ from the team that changes the namespace.
[[nodiscard]] const Account* team_of(const Accounts& teams, std::string_view principal,
                                     std::string_view space);

}  // namespace meseta::accounts
