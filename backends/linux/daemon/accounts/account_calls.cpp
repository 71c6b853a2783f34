#include "backends/linux/daemon/accounts/account_calls.hpp"

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/notice.hpp"
#include "backends/linux/accounts/token.hpp"
#include "backends/linux/io/net/address.hpp"
#include "engine/base/try.hpp"
#include "engine/master/master.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/utc_time.hpp"

namespace meseta::accounts {

namespace {

constexpr std::int64_t kTokenSeconds = 86'400;
constexpr std::int64_t kTokenSecondsMax = 366 * kTokenSeconds;
constexpr std::int64_t kTokenUsesMax = 1'000'000;

std::string time_text(std::int64_t unix_seconds) { return utc_text(unix_seconds * 1'000'000'000); }

// Writes the resource limit of a team, and how much of each limited resource the team uses.
void write_limit(const Account& account, const std::vector<TeamUse>& teams, JsonWriter& json) {
  if (account.limit.empty()) return;
  json.key("limit").text(limit_text(account.limit));
  for (const TeamUse& team : teams) {
    if (team.terms.name.view() != account.principal) continue;
    TeamLimit used;
    for (const auto& [name, limit] : amounts_of(account.limit))
      used[std::string(name.view())] = team.used.get(name);
    json.key("used").text(limit_text(used));
  }
}

// Returns an error if the limit in `text` names a custom resource that no agent has. Without this
// check, a mistyped name would set a limit that has no effect.
Result<void> check_resources_exist(const Master& master, const std::string& text) {
  for (const auto& [name, amount] : amounts_of(changed_limit({}, text).value_or(TeamLimit()))) {
    if (name.is_known() ||
        (master.leading() && master.allocator()->capacity().get(name) > Quantity{}))
      continue;
    return refuse("--resources: no agent has the resource " + quote_input(name.view()) +
                  "; expected a resource such as cpus, mem, disk or gpus");
  }
  return {};
}

void answer_with_self(const CallParts& parts, const Call& call, const std::string& principal) {
  const Account* const account = parts.keeper.accounts().find(principal);
  if (account == nullptr) return call->fail({{"The caller has no account"}, ErrorKind::NotFound});
  call->answer([&](JsonWriter& json) {
    json.key("name").text(principal);
    write_rights(account->rights, json);
    if (!account->limit.empty()) write_limit(*account, parts.master.team_use(), json);
    write_names("masters", notice_of(parts.keeper.accounts()).masters, json);
  });
}

void write_account(const Account& account, const std::vector<TeamUse>& teams, JsonWriter& json) {
  json.open_object();
  json.key("name").text(account.principal);
  write_rights(account.rights, json);
  write_limit(account, teams, json);
  json.key("logins").open_array();
  for (const Login& login : account.logins) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("id").text(id_of(login.hash));
    json.key("from").text(login.origin);
    json.key("since").text(time_text(login.since));
    json.key("token").text(login.token_id);
    json.close();
  }
  json.close();
  json.close();
}

Result<Invitation> asked_invitation(const CallParts& parts, const Call& call) {
  const Role role = role_named(call->text("role")).value_or(Role::Viewer);
  const std::int64_t span = integer_in(call->body, "seconds").value_or(kTokenSeconds);
  const std::int64_t uses =
      integer_in(call->body, "uses").value_or(role == Role::Agent ? kTokenUsesMax : 1);
  if (span < 1 || span > kTokenSecondsMax)
    return refuse("seconds: expected a lifetime from 1 second to 366 days");
  if (uses < 1 || uses > kTokenUsesMax) return refuse("uses: expected 1 to 1000000");
  if (role == Role::Master && uses > 1) return refuse("a token for a master can be used only once");
  if (role == Role::Master && parts.record.store == StoreKind::Folder &&
      !parts.keeper.accounts().masters().empty()) {
    return refuse("this cluster keeps its registry in SQLite, so it can have only one master");
  }
  return Invitation{.role = role,
                    .account = call->text("account"),
                    .expires_at = unix_now() + span,
                    .uses_left = static_cast<std::uint32_t>(uses)};
}

}  // namespace

void list_accounts(const CallParts& parts, const Call& call) {
  const Accounts& accounts = parts.keeper.accounts();
  const std::vector<TeamUse> teams = parts.master.team_use();
  call->answer([&](JsonWriter& json) {
    json.key("accounts").open_array();
    for (const auto& [principal, account] : accounts.all) {
      if (!is_machine(account->rights.role)) write_account(*account, teams, json);
    }
    json.close();
    json.key("tokens").open_array();
    for (const Invitation& one : accounts.invitations) {
      if (one.uses_left == 0 || one.expires_at <= unix_now()) continue;
      json.open_object(JsonWriter::Shape::Flat);
      json.key("id").text(id_of(one.hash));
      json.key("role").text(name_of(one.role));
      json.key("account").text(one.account);
      json.key("ends").text(time_text(one.expires_at));
      json.key("uses").number(one.uses_left);
      json.close();
    }
    json.close();
  });
}

void copy_accounts(const CallParts& parts, const Call& call) {
  const Accounts& accounts = parts.keeper.accounts();
  const bool is_known = call->request.parameter("revision") == std::to_string(accounts.revision);
  call->exchange->answer(is_known ? HttpResponse{.status = 204}
                                  : json_response(accounts_copy(accounts)));
}

void set_account(const CallParts& parts, const Call& call) {
  const auto rights = rights_in(call->body);
  if (!rights) return call->fail({rights.error(), ErrorKind::Invalid});
  const std::string name = call->text("name");
  change_then(
      parts.keeper, call, [=](Accounts& accounts) { return accounts.set(name, *rights); },
      [=] {
        call->log(parts.log, name + ": " + describe_rights(*rights));
        answer_with_self(parts, call, name);
      });
}

void limit_account(const CallParts& parts, const Call& call) {
  const std::string name = call->text("name");
  const std::string text = call->text("resources");
  if (const auto exist = check_resources_exist(parts.master, text); !exist)
    return call->fail({exist.error(), ErrorKind::Invalid});
  change_then(
      parts.keeper, call, [=](Accounts& accounts) { return accounts.change_limit(name, text); },
      [=] {
        call->log(parts.log, name + ": " + text);
        answer_with_self(parts, call, name);
      });
}

void remove_account(const CallParts& parts, const Call& call) {
  const std::string name = call->text("name");
  if (name.starts_with(kMachinePrefix))
    return call->fail({{"to remove a machine, use `meseta machine remove`"}, ErrorKind::Invalid});
  change_then(
      parts.keeper, call, [=](Accounts& accounts) { return accounts.remove(name); },
      [=] { call->log(parts.log, name), call->answer(); });
}

void make_token(const CallParts& parts, const Call& call) {
  auto invitation = asked_invitation(parts, call);
  if (!invitation) return call->fail({invitation.error(), ErrorKind::Invalid});
  Token token{.masters = notice_of(parts.keeper.accounts()).masters,
              .fingerprint = fingerprint_of(parts.authority.certificate).value_or(""),
              .secret = new_token_secret()};
  if (token.masters.empty()) token.masters = {parts.record.machine.master_address()};
  if (invitation->account.empty())
    token.kind = invitation->role == Role::Master ? Token::Kind::Master : Token::Kind::Agent;
  invitation->hash = hash_of(token.secret);
  change_then(
      parts.keeper, call,
      [=](Accounts& accounts) { return accounts.invite(*invitation, unix_now()); },
      [=] {
        const std::string& account = invitation->account;
        call->log(parts.log, id_of(invitation->hash) + " for " +
                                 (account.empty() ? call->text("role") : account));
        call->answer([&](JsonWriter& json) {
          json.key("token").text(to_text(token));
          json.key("id").text(id_of(invitation->hash));
          json.key("ends").text(time_text(invitation->expires_at));
          json.key("uses").number(invitation->uses_left);
        });
      });
}

void revoke(const CallParts& parts, const Call& call) {
  const std::string id = call->text("id");
  change_then(
      parts.keeper, call, [=](Accounts& accounts) { return accounts.revoke(id); },
      [=] { call->log(parts.log, id), call->answer(); });
}

void log_in(const CallParts& parts, const Call& call) {
  const Accounts::Redemption asked{call->text("token"), call->text("secret"), call->text("from"),
                                   unix_now()};
  const auto principal = std::make_shared<std::string>();
  change_then(
      parts.keeper, call,
      [=](Accounts& accounts) {
        return accounts.log_in(asked).transform(
            [&](const std::string& name) { *principal = name; });
      },
      [=] {
        call->log(parts.log, *principal + ":" + id_of(hash_of(asked.secret)));
        answer_with_self(parts, call, *principal);
      });
}

void show_self(const CallParts& parts, const Call& call) {
  answer_with_self(parts, call, call->caller());
}

void log_out(const CallParts& parts, const Call& call) {
  change_then(
      parts.keeper, call,
      [=](Accounts& accounts) { return accounts.end_login(call->request.login); },
      [=] { call->log(parts.log, call->request.login), call->answer(); });
}

Result<std::string> ticket_for(const CallParts& parts, const HttpRequest& request,
                               const std::string& agent) {
  const Account* const account = parts.keeper.accounts().find(request.principal.value_or(""));
  if (account == nullptr) return refuse("The caller has no account");
  if (!is_address(agent)) return refuse("agent: expected IP:PORT");
  return ticket_header({.principal = account->principal,
                        .login = request.login,
                        .role = account->rights.role,
                        .owners = owners_of(*account),
                        .server = agent,
                        .expires_at = unix_now() + Ticket::kLifetimeSeconds,
                        .private_network = account->rights.private_network},
                       parts.authority);
}

void make_ticket(const CallParts& parts, const Call& call) {
  const auto header = ticket_for(parts, call->request, call->text("agent"));
  if (!header) return call->fail({header.error(), ErrorKind::Invalid});
  call->answer([&](JsonWriter& json) {
    json.key("authorization").text(*header);
    json.key("seconds").fixed(Ticket::kLifetimeSeconds, 0);
  });
}

}  // namespace meseta::accounts
