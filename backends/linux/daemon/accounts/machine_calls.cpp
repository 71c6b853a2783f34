#include "backends/linux/daemon/accounts/machine_calls.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <chrono>
#include <thread>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/etcd_member.hpp"
#include "backends/linux/accounts/machine_marks.hpp"
#include "backends/linux/accounts/notice.hpp"
#include "backends/linux/daemon/transport/identity_guard.hpp"
#include "backends/linux/io/net/async_request.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::accounts {

namespace {

using Members = std::vector<EtcdMember::Entry>;

// A join that takes longer than this counts as failed. Its etcd learner is then removed when the
// next master joins.
constexpr std::int64_t kJoinSeconds = 90;
constexpr Duration kReachTimeout = seconds(5);
// How often the removal of an etcd member is tried. Retries are needed because etcd refuses
// membership changes for 5 s after a member has connected.
constexpr int kRemovalTries = 32;
constexpr std::chrono::milliseconds kRemovalPause(250);

using MemberWork = std::function<ErrorOr<void>(const EtcdMember&, Members&)>;

// Runs `work` in the background with the current members of etcd, and then calls `done`. If the
// cluster does not run its own etcd, skips `work` and calls `done` with an empty list.
void with_members(const CallParts& parts, MemberWork work,
                  std::function<void(const ErrorOr<void>&, const Members&)> done) {
  if (!parts.record.has_etcd()) return done({}, {});
  const auto outcome = std::make_shared<std::pair<ErrorOr<void>, Members>>();
  const auto run = [outcome, work = std::move(work), folder = parts.folder,
                    record = parts.record]() -> ErrorOr<void> {
    const auto etcd = EtcdMember::of(folder, record);
    TRY(etcd);
    auto members = etcd->members();
    TRY(members);
    outcome->second = *std::move(members);
    return work(*etcd, outcome->second);
  };
  parts.reactor.run_in_background(
      Reactor::BackgroundQueue::General, [outcome, run] { outcome->first = run(); },
      [outcome, done = std::move(done)] { done(outcome->first, outcome->second); });
}

const EtcdMember::Entry* member_at(const Members& members, const std::string& peer_url) {
  const auto found = std::ranges::find(members, peer_url, &EtcdMember::Entry::peer_url);
  return found == members.end() ? nullptr : &*found;
}

Result<std::string> agent_certificate(const CallParts& parts, const Call& call,
                                      const Machine& machine) {
  return parts.authority.issue(call->text("public_key"), {.ips = {machine.ip, "127.0.0.1"}},
                               unix_now());
}

// Checks the IP address that a machine claims when its request comes from a different address. The
// address must not be a loopback address or belong to another machine, because a certificate for
// that address would let the caller impersonate the other machine.
Result<void> check_claimed_ip(const Accounts& accounts, const HttpRequest& request,
                              const std::string& ip) {
  if (request.local || ntohl(inet_addr(ip.c_str())) == request.peer_ip) return {};
  if (ip.starts_with("127.")) return refuse("--ip: the masters cannot reach " + ip);
  for (const auto& [principal, other] : accounts.all) {
    if (other->machine.ip == ip)
      return refuse("--ip: " + ip + " is the address of the machine " + other->machine_name());
  }
  return {};
}

void answer_join(const CallParts& parts, const Call& call, const Account& account) {
  const auto certificate = agent_certificate(parts, call, account.machine);
  if (!certificate) return call->fail(certificate.error());
  std::map<std::string, std::string> files;
  for (const std::string name : kSharedMasterFiles) {
    if (account.rights.role != Role::Master || !parts.folder.has("master/" + name)) continue;
    const auto text = parts.folder.read("master/" + name);
    if (!text) return call->fail(text.error());
    files[name] = *text;
  }
  call->answer([&](JsonWriter& json) {
    json.key("role").text(name_of(account.rights.role));
    json.key("certificate").text(*certificate);
    json.key("store").text(name_of(parts.record.store));
    write_names("masters", notice_of(parts.keeper.accounts()).masters, json);
    json.key("files").open_object();
    for (const auto& [name, text] : files) json.key(name).text(text);
    json.close();
  });
}

// Returns the account of the calling machine. If the caller is not a machine, answers the call with
// an error and returns null.
const Account* calling_machine(const CallParts& parts, const Call& call) {
  const Account* const account = parts.keeper.accounts().find(call->caller());
  if (account != nullptr && is_machine(account->rights.role)) return account;
  call->fail({{"Only machine accounts can use this endpoint"}, ErrorKind::Invalid});
  return nullptr;
}

MemberWork removal_of(const std::string& name, const std::string& peer_url) {
  return [=](const EtcdMember& etcd, Members& members) -> ErrorOr<void> {
    const auto found = std::ranges::find_if(
        members, [&](const auto& one) { return one.peer_url == peer_url || one.name == name; });
    if (found == members.end() && peer_url.empty())
      return refuse_as(ErrorKind::NotFound, "unknown machine " + quote_input(name));
    if (found == members.end()) return {};
    ErrorOr<void> removed = etcd.remove(*found);
    for (int tries = 1; !removed && removed.error().message.ends_with("unhealthy cluster") &&
                        tries < kRemovalTries;
         ++tries) {
      std::this_thread::sleep_for(kRemovalPause);
      removed = etcd.remove(*found);
    }
    if (removed) return {};
    return refuse("cannot remove the member " + name + " from etcd: " + removed.error().message +
                  "; if another master is down, start or remove that one first");
  };
}

// Removes the account of a machine. If the machine is the leader itself, its etcd member is removed
// afterwards, because the leader needs that member to store the change.
void forget_machine(const CallParts& parts, const Call& call, const Account& account) {
  change_then(
      parts.keeper, call, [=](Accounts& accounts) { return accounts.remove(account.principal); },
      [=] {
        call->log(parts.log, account.principal);
        if (account.machine_name() != parts.record.name) return call->answer();
        with_members(parts, removal_of(parts.record.name, account.machine.peer_url()),
                     [call](const ErrorOr<void>& done, const Members&) {
                       done ? call->answer() : call->fail(done.error());
                     });
      });
}

// Changes the address in the calling machine's account. If another agent is recorded at the new
// address although the request comes from there, that agent must have lost the address. It is then
// recorded at the caller's old address until it claims its own new address. Masters are never
// swapped in this way, because a master does not change its address by itself.
ErrorOr<void> move_machine(Accounts& accounts, const Call& call, const Machine& place) {
  const auto claimed = check_claimed_ip(accounts, call->request, place.ip);
  if (!claimed) return refuse_as(ErrorKind::Invalid, claimed.error().message);
  const Account* const own = accounts.find(call->caller());
  const bool may_swap = own != nullptr && own->rights.role == Role::Agent &&
                        doubt_named(call->text("doubt")) == IdentityClaims::Doubt::LostAddress &&
                        ntohl(inet_addr(place.ip.c_str())) == call->request.peer_ip;
  for (const auto& [principal, other] : accounts.all) {
    if (may_swap && other.get() != own && other->rights.role == Role::Agent &&
        other->machine.ip == place.ip && other->machine.port == own->machine.port)
      return accounts.swap_addresses(call->caller(), std::string(principal));
  }
  return accounts.move(call->caller(), place.ip);
}

}  // namespace

Result<std::string> machine_claim(const MachineFolder& folder, const Machine* place) {
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("process").text(agent_process(folder));
  json.key("doubt").text(doubt_name(doubt_of(folder)));
  if (place != nullptr) {
    const auto key = folder.public_key("agent/agent");
    TRY(key);
    json.key("public_key").text(*key);
    write_machine(*place, json);
  }
  json.close();
  return body;
}

void reject_clone(const CallParts& parts, const Call& call, std::function<void()> next) {
  parts.identities.check({.identity = call->caller(),
                          .process = call->text("process"),
                          .address = call->request.peer_ip,
                          .doubt = doubt_named(call->text("doubt")),
                          .is_command = true},
                         call->exchange, std::move(next));
}

void list_machines(const CallParts& parts, const Call& call) {
  const auto answer = [parts, call](const ErrorOr<void>& listed, const Members& members) {
    call->answer([&](JsonWriter& json) {
      json.key("store").text(name_of(parts.record.store));
      json.key("machines").open_array();
      for (const auto& [principal, account] : parts.keeper.accounts().all) {
        if (!is_machine(account->rights.role)) continue;
        json.open_object(JsonWriter::Shape::Flat);
        json.key("name").text(account->machine_name());
        json.key("role").text(name_of(account->rights.role));
        write_machine(account->machine, json);
        if (account->rights.role == Role::Master && parts.record.has_etcd()) {
          const auto* const member = member_at(members, account->machine.peer_url());
          const char* const known = member != nullptr && member->is_learner ? "learner" : "voter";
          json.key("etcd").text(!listed ? "unknown" : member == nullptr ? "none" : known);
        }
        json.close();
      }
      json.close();
    });
  };
  with_members(
      parts, [](const EtcdMember&, Members&) { return ErrorOr<void>(); }, answer);
}

void join_machine(const CallParts& parts, const Call& call) {
  auto machine = machine_in(call->body);
  if (!machine) return call->fail({machine.error(), ErrorKind::Invalid});
  machine->agent_id.clear();
  const Accounts::Redemption asked{call->text("token"), call->text("secret"), "", unix_now()};
  const auto joined = std::make_shared<Account>();
  const auto edit = [=](Accounts& accounts) -> ErrorOr<void> {
    const Accounts before = accounts;
    const auto principal = accounts.join(asked, call->text("name"), *machine);
    TRY(principal);
    *joined = *accounts.find(*principal);
    if (before.find(*principal) != nullptr) return {};
    auto valid = check_claimed_ip(before, call->request, machine->ip).and_then([&] {
      return agent_certificate(parts, call, *machine);
    });
    if (!valid) return refuse_as(ErrorKind::Invalid, valid.error().message);
    return {};
  };
  change_then(parts.keeper, call, edit, [=] {
    call->log(parts.log, joined->principal + " as " + describe_rights(joined->rights));
    answer_join(parts, call, *joined);
  });
}

void renew_certificate(const CallParts& parts, const Call& call) {
  const Account* const account = calling_machine(parts, call);
  if (account == nullptr) return;
  const bool moves = !call->text("ip").empty();
  const Result<Machine> place = moves ? machine_in(call->body) : account->machine;
  const auto certificate =
      place.and_then([&](const Machine& at) { return agent_certificate(parts, call, at); });
  if (!certificate) return call->fail({certificate.error(), ErrorKind::Invalid});
  const auto answer = [call, text = *certificate] {
    call->answer([&](JsonWriter& json) { json.key("certificate").text(text); });
  };
  if (!moves || place->ip == account->machine.ip) return answer();
  const auto edit = [call, to = *place](Accounts& all) { return move_machine(all, call, to); };
  reject_clone(parts, call, [=] {
    change_then(parts.keeper, call, edit, [parts, call, answer] {
      call->log(parts.log, call->caller() + " at " + call->text("ip"));
      answer();
    });
  });
}

void probe_machine(const CallParts& parts, const Call& call) {
  const Account* const account = calling_machine(parts, call);
  if (account == nullptr) return;
  const auto tls = Tls::load({.authorities = parts.folder.file("ca.pem")});
  if (!tls) return call->fail(tls.error());
  const std::string address = account->machine.address_at(call->text("part") == "master" ? 0 : 1);
  async_get(
      parts.reactor,
      {.address = address,
       .target = "/health",
       .caller = {.tls = *tls},
       .body_bytes_max = 1'024,
       .timeout = kReachTimeout},
      [call, address](const ErrorOr<HttpResponse>& answer) {
        if (answer) return call->answer();
        call->fail({{"the leader cannot reach this machine at " + address + ": " +
                     answer.error().message + "; open that port, or specify a different --ip"},
                    ErrorKind::Invalid});
      });
}

void add_member(const CallParts& parts, const Call& call) {
  const Account* const account = calling_machine(parts, call);
  if (account == nullptr) return;
  const std::string own = account->machine.peer_url();
  Names joining;
  for (const Account* const master : parts.keeper.accounts().masters()) {
    if (master->logins.front().since + kJoinSeconds > unix_now())
      joining.push_back(master->machine.peer_url());
  }
  const auto step = [own, joining](const EtcdMember& etcd, Members& members) -> ErrorOr<void> {
    if (const auto* const member = member_at(members, own)) {
      if (!member->is_learner || member->name.empty()) return {};
      TRY(etcd.promote(*member));
    } else {
      // etcd allows at most one learner, so first remove the learner of a failed join.
      for (const EtcdMember::Entry& other : members) {
        if (!other.is_learner) continue;
        if (has_name(joining, other.peer_url))
          return refuse_as(ErrorKind::Unavailable, other.peer_url + " is currently joining");
        TRY(etcd.remove(other));
      }
      TRY(etcd.add_learner(own));
    }
    return etcd.members().transform([&](Members now) { members = std::move(now); });
  };
  with_members(parts, step, [call, own](const ErrorOr<void>& done, const Members& members) {
    call->answer([&](JsonWriter& json) {
      const auto* const member = member_at(members, own);
      json.key("etcd").text(member == nullptr ? "none" : member->is_learner ? "learner" : "voter");
      if (!done) json.key("obstacle").text(done.error().message);
      json.key("members").open_object();
      for (const EtcdMember::Entry& one : members) json.key(one.peer_url).text(one.name);
      json.close();
    });
  });
}

void remove_machine(const CallParts& parts, const Call& call, const std::string& name,
                    const MarkGone& mark_gone) {
  const Accounts& accounts = parts.keeper.accounts();
  const Account* const known = accounts.find(machine_principal(name));
  if (known == nullptr) {  // The machine has no account, but its etcd member may still exist.
    if (!parts.record.has_etcd() || name.empty())
      return call->fail({{"unknown machine " + quote_input(name)}, ErrorKind::NotFound});
    return with_members(parts, removal_of(name, ""), [call](const auto& done, const Members&) {
      done ? call->answer() : call->fail(done.error());
    });
  }
  const bool is_master = known->rights.role == Role::Master;
  if (is_master && accounts.masters().size() == 1)
    return call->fail({{name + " is the last master"}, ErrorKind::Invalid});
  const auto go_on = [parts, call, mark_gone, account = *known](const ErrorOr<void>& done,
                                                                const Members&) {
    if (!done) return call->fail(done.error());
    mark_gone(account.machine.agent_id, [=] { forget_machine(parts, call, account); });
  };
  if (!is_master || name == parts.record.name) return go_on({}, {});
  with_members(parts, removal_of(name, known->machine.peer_url()), go_on);
}

}  // namespace meseta::accounts
