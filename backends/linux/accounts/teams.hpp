// Teams are the principals that --teams limits, in a cluster that was set up by hand.
//
// Each has the rights of a team's account, as far as the ACLs allow them too. Nothing changes for
// other principals.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"
#include "engine/authorizer/authorization_policy.hpp"
#include "engine/resources/team_terms.hpp"

namespace meseta::accounts {

// The JSON has the rights of each principal.
[[nodiscard]] Result<Accounts> parse_teams(const std::string& json);

// Reads the key `limit` of an object, if it has one.
[[nodiscard]] Result<void> read_limit(Json object, Account& to);

// Returns all teams as the engine needs them, also those without a limit.
[[nodiscard]] std::vector<TeamTerms> team_terms(const Accounts& accounts);

// `also`, if there is one, must permit as well.
[[nodiscard]] std::shared_ptr<const AuthorizationPolicy> team_policy(
    std::shared_ptr<const Accounts> teams, std::shared_ptr<const AuthorizationPolicy> also);

// The team whose limits the tasks of a framework have, or null. A namespace can have another owner
// than the team that changes it.
[[nodiscard]] const Account* team_of(const Accounts& teams, std::string_view principal,
                                     std::string_view space);

}  // namespace meseta::accounts
