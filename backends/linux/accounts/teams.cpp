#include "backends/linux/accounts/teams.hpp"

#include <utility>

#include "backends/linux/accounts/account_policy.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::accounts {

namespace {

class TeamPolicy final : public AuthorizationPolicy {
 public:
  TeamPolicy(std::shared_ptr<const Accounts> teams, std::shared_ptr<const AuthorizationPolicy> also)
      : teams_(std::move(teams)), extra_policy_(std::move(also)) {}

  [[nodiscard]] Result<bool> permits(const AccessRequest& request) const override {
    const bool is_team = request.principal && teams_->find(*request.principal) != nullptr;
    if (is_team && !accounts::permits(*teams_, request)) return false;
    return extra_policy_ ? extra_policy_->permits(request) : true;
  }

 private:
  const std::shared_ptr<const Accounts> teams_;
  const std::shared_ptr<const AuthorizationPolicy> extra_policy_;
};

}  // namespace

Result<Accounts> parse_teams(const std::string& json) {
  simdjson::dom::parser parser;
  Json all;
  if (parser.parse(json).get(all) != simdjson::SUCCESS || !all.is_object())
    return refuse(R"(expected JSON such as {"ann": {"namespaces": ["shop"]}})");
  Accounts teams;
  for (const auto& [principal, granted] : members_in(all, "")) {
    auto rights = team_rights_in(granted);
    if (principal.empty() || principal == kAuthorityPrincipal ||
        principal.starts_with(kNamespacePrefix))
      rights = refuse("a team cannot have this name");
    if (teams.find(principal) != nullptr) rights = refuse("it is listed twice");
    if (!rights) return refuse(quote_input(principal) + ": " + rights.error().message);
    if (teams.all.size() == Accounts::kAccountsMax)
      return refuse("expected at most " + std::to_string(Accounts::kAccountsMax) + " teams");
    Account team{principal, *std::move(rights)};
    if (const auto read = read_limit(granted, team); !read)
      return refuse(quote_input(principal) + ": " + read.error().message);
    teams.all[principal] = std::make_shared<const Account>(std::move(team));
  }
  return teams;
}

Result<void> read_limit(Json object, Account& to) {
  if (!json_at(object, "limit")) return {};
  auto limit = changed_limit({}, text_in(object, "limit"));
  if (!limit) return refuse("limit: " + limit.error().message);
  to.limit = *std::move(limit);
  return {};
}

std::vector<TeamSettings> team_terms(const Accounts& accounts) {
  std::vector<TeamSettings> teams;
  for (const auto& [principal, account] : accounts.all) {
    if (account->rights.role != Role::Team) continue;
    TeamSettings& team = teams.emplace_back(TeamSettings{.name = Text(principal)});
    for (const std::string& owner : owners_of(*account)) team.principals.emplace_back(owner);
    for (const std::string& space : account->rights.namespaces) team.namespaces.emplace_back(space);
    team.limits = amounts_of(account->limit);
  }
  return teams;
}

std::shared_ptr<const AuthorizationPolicy> team_policy(
    std::shared_ptr<const Accounts> teams, std::shared_ptr<const AuthorizationPolicy> also) {
  return std::make_shared<TeamPolicy>(std::move(teams), std::move(also));
}

const Account* team_of(const Accounts& teams, std::string_view principal, std::string_view space) {
  if (const Account* const own = teams.find(principal); own != nullptr || space.empty()) return own;
  for (const auto& [name, team] : teams.all) {
    if (has_name(team->rights.namespaces, space)) return team.get();
  }
  return nullptr;
}

}  // namespace meseta::accounts
