#include "cli/linux/options/team_flags.hpp"

#include "backends/linux/accounts/teams.hpp"
#include "cli/flags/flag_text.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

Result<void> check_all_authenticate(const Security& security, bool is_master) {
  accounts::Names missing;
  for (const auto& [is_on, flag] :
       {std::pair{security.readers, "--authenticate-http-readonly"},
        {security.writers, "--authenticate-http-readwrite"},
        {security.frameworks || !is_master, "--authenticate-frameworks"},
        {security.agents || !is_master, "--authenticate-agents"},
        {security.executors || is_master, "--authenticate-http-executors"}}) {
    if (!is_on) missing.emplace_back(flag);
  }
  if (missing.empty()) return {};
  return refuse("--teams: a team could bypass its limits by not authenticating; add " +
                join_texts(missing, ", "));
}

}  // namespace

Flag teams_flag() {
  return {.name = "teams",
          .value = "JSON",
          .help = R"(Principals to restrict as teams, such as {"ann": {"namespaces": )"
                  R"(["shop"]}}, or file://PATH. Give the same value to all masters and agents.)",
          .standard = "none",
          .group = "Authentication and authorization"};
}

Result<void> add_teams(const Flags& flags, accounts::Server server, DaemonOptions& options) {
  const auto given = flags.get("teams");
  if (!given) return {};
  const auto text = flag_text("teams", *given);
  TRY(text);
  auto teams = accounts::parse_teams(*text);
  if (!teams) return refuse("--teams: " + teams.error().message);
  Security& security = options.security;
  security.teams = std::make_shared<const accounts::Accounts>(*std::move(teams));
  if (security.teams->all.empty()) return {};
  const bool is_master = server == accounts::Server::Master;
  TRY(check_all_authenticate(security, is_master));
  auto& policy = options.policy.authorization_policy;
  if (is_master) policy = accounts::team_policy(security.teams, policy);
  if (is_master) options.policy.allocator.teams = accounts::team_terms(*security.teams);
  // Allow each team to run programs in containers. The daemon separately restricts each team to its
  // own tasks.
  for (const auto& [principal, team] : security.teams->all)
    security.containers.admins.insert(principal);
  return {};
}

}  // namespace meseta::cli
