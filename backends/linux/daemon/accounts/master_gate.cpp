#include "backends/linux/daemon/accounts/master_gate.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "api/codec/ids.hpp"
#include "backends/linux/accounts/notice.hpp"
#include "backends/linux/accounts/route_access.hpp"
#include "backends/linux/accounts/teams.hpp"
#include "backends/linux/daemon/accounts/account_calls.hpp"
#include "backends/linux/daemon/accounts/machine_calls.hpp"
#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/net/media_types.hpp"
#include "backends/linux/io/net/request_origin.hpp"
#include "services/network/ip_range.hpp"

namespace meseta::accounts {

namespace {

void show_authority(const CallParts& parts, const Call& call) {
  call->answer([&](JsonWriter& json) {
    json.key("certificate").text(parts.authority.certificate);
    json.key("time").fixed(unix_now(), 0);
    json.key("store").text(name_of(parts.record.store));
    json.key("etcd_version").text(parts.upkeep.etcd_version());
    json.key("private_network_range").text(parts.private_range);
  });
}

struct CallRoute {
  std::string_view path;
  const char* method;
  // The handler of the route. Null for the routes that remove a machine, which handle() serves.
  void (*serve)(const CallParts&, const Call&);
};

constexpr auto kCallRoutes = std::to_array<CallRoute>({
    {"/authority", "GET", show_authority},
    {"/accounts", "GET", list_accounts},
    {"/accounts/copy", "GET", copy_accounts},
    {"/accounts/set", "POST", set_account},
    {"/accounts/limit", "POST", limit_account},
    {"/accounts/remove", "POST", remove_account},
    {"/accounts/token", "POST", make_token},
    {"/accounts/revoke", "POST", revoke},
    {"/accounts/login", "POST", log_in},
    {"/accounts/self", "GET", show_self},
    {"/accounts/logout", "POST", log_out},
    {"/accounts/ticket", "POST", make_ticket},
    {"/machines", "GET", list_machines},
    {"/machines/join", "POST", join_machine},
    {"/machines/renew", "POST", renew_certificate},
    {"/machines/reach", "POST", probe_machine},
    {"/machines/member", "POST", add_member},
    {"/machines/leave", "POST", nullptr},
    {"/machines/remove", "POST", nullptr},
});

// Returns true if an account other than a machine's was removed or has different rights. Only such
// a change can invalidate earlier decisions of the authorization policy.
bool has_other_rights(const Accounts& before, const Accounts& after) {
  return std::ranges::any_of(before.all, [&](const auto& entry) {
    const Account* const now = after.find(entry.first);
    return !is_machine(entry.second->rights.role) &&
           (now == nullptr || now->rights != entry.second->rights);
  });
}

}  // namespace

MasterGate::MasterGate(Options options)
    : options_(std::move(options)),
      keeper_({options_.reactor, options_.log, options_.machine.folder, options_.authority,
               options_.tls, options_.policy, options_.other_leader, options_.wrote,
               [this](const Accounts& before) { changed(before); }}),
      upkeep_(options_.reactor, options_.log, options_.machine),
      parts_{options_.reactor,
             options_.log,
             keeper_,
             options_.machine.folder,
             options_.machine.record,
             options_.authority,
             options_.agents.identities(),
             upkeep_,
             options_.private_range,
             options_.master},
      tickets_{options_.authority.certificate, Ticket::kForMasters} {
  options_.agents.set_guard({.check = std::bind_front(&MasterGate::check_agent, this),
                             .registered = [this](const std::string& principal, AgentId agent) {
                               const Account* const known = keeper_.accounts().find(principal);
                               if (known == nullptr || known->machine.agent_id == to_string(agent))
                                 return;
                               keeper_.change(
                                   [=](Accounts& all) {
                                     return all.set_agent(principal, to_string(agent)),
                                            ErrorOr<void>();
                                   },
                                   [](const ErrorOr<void>&) {});
                             }});
  changed(keeper_.accounts());
}

std::optional<HttpResponse> MasterGate::admit(const Route& route, HttpRequest& head) {
  std::optional<Role> role;
  std::string why = "Authentication is required: run `meseta login TOKEN`";
  if (const auto given = basic_credential(head.credentials("Basic"))) {
    const Accounts& accounts = keeper_.accounts();
    why = "The secret is wrong, or was revoked";
    if (const Login* const login = accounts.login_of(given->principal, given->secret)) {
      role = accounts.find(given->principal)->rights.role;
      head.principal = given->principal;
      head.login = Accounts::login_key(given->principal, *login);
    } else if (required_right(route, head) == RequiredRight::Agent &&
               accounts.was_removed(given->secret)) {
      return refused(kRemovedStatus, "This machine was removed from the cluster");
    }
  } else if (const std::string_view bearer = head.credentials("Bearer"); !bearer.empty()) {
    if (const auto ticket = tickets_.read(bearer, unix_now())) {
      role = ticket->role;
      head.principal = ticket->principal;
    } else {
      why = ticket.error().message;
    }
  }
  return required_right(route, head) == RequiredRight::Nothing ? std::nullopt
                                                               : refusal(route, role, why);
}

bool MasterGate::handle(std::string_view path, const HttpRequest& request,
                        const std::shared_ptr<HttpExchange>& exchange) {
  const auto* const route = std::ranges::find(kCallRoutes, path, &CallRoute::path);
  if (route == kCallRoutes.end()) return false;
  if (request.method != route->method)
    return exchange->answer(wrong_method(request, route->method)), true;
  const auto call = std::make_shared<AccountCall>(AccountCall{request, exchange});
  if (request.method == "POST") {
    if (is_from_other_site(request)) return exchange->answer(other_site_refusal()), true;
    if (call->parser.parse(request.body).get(call->body) != simdjson::SUCCESS ||
        !call->body.is_object()) {
      return exchange->answer(refused(400, "Expected a JSON object as the body")), true;
    }
  }
  if (route->serve != nullptr) return route->serve(parts_, call), true;
  const std::string caller = call->caller();
  const std::string own =
      caller.starts_with(kMachinePrefix) ? caller.substr(kMachinePrefix.size()) : "";
  const auto remove = [this, call](const std::string& name) {
    remove_machine(parts_, call, name, std::bind_front(&MasterGate::mark_gone, this));
  };
  if (path == "/machines/remove") return remove(call->text("name")), true;
  reject_clone(parts_, call, [=] { remove(own); });
  return true;
}

std::string MasterGate::ticket(const HttpRequest& request, const std::string& agent) const {
  return ticket_for(parts_, request, agent).value_or("");
}

// Updates the IP address in an agent's account to the address that the agent announces. The two
// differ if a copy of the machine has used the identity in the meantime, or if a change of address
// was interrupted. The session has passed the identity guard, so the agent's address is trusted.
void MasterGate::follow_announced_address(const Account& account, const AgentInfo& info) {
  const std::string ip = info.ip.str();
  if (account.rights.role != Role::Agent || info.hostname.view() != account.machine_name() ||
      services::parse_ip(ip) == 0 || ip.starts_with("127.") || ip == account.machine.ip)
    return;
  keeper_.change(
      [ip, principal = account.principal](Accounts& accounts) -> ErrorOr<void> {
        const auto has_it = [&](const auto& one) { return one.second->machine.ip == ip; };
        if (std::ranges::any_of(accounts.all, has_it))
          return refuse("a machine already has this address");
        return accounts.move(principal, ip);
      },
      [](const ErrorOr<void>&) {});
}

// Checks that a registering agent has the hostname, address and agent id of its account. They must
// match because constraints rely on the hostname, and tickets rely on the address.
Result<void> MasterGate::check_agent(const std::string& principal, const RegisterAgent& greeting) {
  const Account* const account = keeper_.accounts().find(principal);
  if (account == nullptr || !is_machine(account->rights.role) || !account->machine.has_agent)
    return refuse("it has not joined as an agent");
  if (!greeting.info || greeting.info->hostname.view() != account->machine_name() ||
      greeting.info->ip.str() + ":" + greeting.info->port.str() !=
          account->machine.agent_address()) {
    const auto refusal =
        refuse("it must use the hostname " + account->machine_name() + " and the address " +
               account->machine.agent_address() + ", with which it joined");
    if (greeting.info) follow_announced_address(*account, *greeting.info);
    return refusal;
  }
  return keeper_.accounts().check_agent(principal,
                                        greeting.agent.valid() ? to_string(greeting.agent) : "");
}

void MasterGate::changed(const Accounts& before) {
  const Accounts& now = keeper_.accounts();
  const Notice notice = notice_of(now);
  streams().set_masters(join_texts(notice.masters, ","));
  options_.agents.announce(to_text(notice));
  streams().close_revoked([&](const std::string& login) { return !now.has_login(login); });
  for (const auto& [principal, account] : before.all) {
    if (is_machine(account->rights.role) && now.find(principal) == nullptr)
      options_.agents.disconnect(principal);
  }
  const bool has_other_teams = send_teams();
  const bool has_other_acls = has_other_rights(before, now);
  if (has_other_acls) static_cast<void>(options_.master.set_acls(options_.master.options().acls));
  if (has_other_acls || (has_other_teams && options_.master.leading()))
    options_.reactor.schedule_turn();
}

// Sends the current teams to the master and returns true. Returns false if the teams have not
// changed since they were last sent.
bool MasterGate::send_teams() {
  std::vector<TeamSettings> teams = team_terms(keeper_.accounts());
  if (teams == sent_teams_) return false;
  sent_teams_ = teams;
  options_.reactor.loop().post(options_.node, UpdateTeams{std::move(teams)},
                               options_.reactor.clock().now());
  return true;
}

void MasterGate::mark_gone(const std::string& agent, std::function<void()> done) {
  if (agent.empty() || !options_.master.leading()) return done();
  options_.changes.submit({.message = MarkAgentGone{.agent = api::agent_id(agent)}, .id = agent},
                          {.principal = Text(kAuthorityPrincipal)},
                          [done = std::move(done)](const HttpResponse&) { done(); });
}

}  // namespace meseta::accounts
