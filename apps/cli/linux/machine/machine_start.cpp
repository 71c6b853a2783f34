#include "cli/linux/machine/machine_start.hpp"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <thread>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/etcd_member.hpp"
#include "backends/linux/accounts/machine_marks.hpp"
#include "backends/linux/accounts/notice.hpp"
#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/daemon/accounts/machine_calls.hpp"
#include "backends/linux/daemon/transport/identity_guard.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "cli/linux/accounts/logins.hpp"
#include "cli/linux/accounts/token_request.hpp"
#include "cli/linux/machine/first_registry.hpp"
#include "cli/linux/machine/machine_files.hpp"
#include "cli/linux/machine/machine_plan.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

constexpr Duration kStepTimeout = seconds(60);
// How long to ignore the marker files that say that this machine is a copy or was removed. A newly
// started agent needs a moment to correct the markers that the previous agent left.
constexpr Duration kMarkerGracePeriod = seconds(3);
constexpr std::chrono::milliseconds kStepPause(50);
// The marker file for an address change. While it exists, the cluster may not yet know the address
// in this master's record.
constexpr const char* kMovingMark = "master/moving";

// Returns the addresses of all masters. A master machine reads them from its local copy of the
// accounts. That copy can lack this machine's new address, so the address is added if it is
// missing.
accounts::Names known_masters(const accounts::MachineFolder& folder,
                              const accounts::MachineRecord& record) {
  const auto copy = folder.read("master/accounts.json").and_then(accounts::read_accounts_copy);
  accounts::Names masters = copy ? notice_of(*copy).masters : accounts::Names();
  if (masters.empty()) return folder.masters(record);
  const std::string own = record.machine.master_address();
  if (!accounts::has_name(masters, own)) masters.insert(masters.begin(), own);
  return masters;
}

Result<void> check_page(const accounts::MachineFolder& folder, const std::string& address,
                        const std::string& path) {
  const auto tls = Tls::load({.authorities = folder.file("ca.pem")});
  TRY(tls);
  const auto client = HttpClient::create(address, {.tls = *tls}, {.answer = seconds(2)});
  TRY(client);
  const auto answer = client->ask({.method = "GET", .path = path});
  TRY(answer);
  if (answer->status == 200) return {};
  return refuse(answer->body.substr(0, answer->body.find('\n')));
}

// Waits up to five seconds until the leader lists this master. The leader learns of a new master
// with a short delay, during which `meseta doctor` would report the master as missing.
void await_listing(const accounts::MachineFolder& folder, const accounts::MachineRecord& record) {
  auto master = masters_as_authority(folder, record);
  for (const planning::Stopwatch watch; master && watch.elapsed() < seconds(5);
       std::this_thread::sleep_for(kStepPause)) {
    const auto page = master->get("/masters");
    if (!page) return;
    for (const Json one : list_in(*page, "masters")) {
      if (text_in(one, "address") == record.machine.master_address()) return;
    }
  }
}

}  // namespace

Result<MasterQuery> masters_as_authority(const accounts::MachineFolder& folder,
                                         const accounts::MachineRecord& record) {
  const auto authority = folder.authority();
  TRY(authority);
  auto caller = folder.caller("");
  TRY(caller);
  caller->ticket = [signer = *authority] {
    return accounts::authority_header(signer, accounts::unix_now()).value_or("");
  };
  return MasterQuery::at(known_masters(folder, record), *std::move(caller), seconds(30));
}

Result<MasterQuery> masters_as_machine(const accounts::MachineFolder& folder,
                                       const accounts::MachineRecord& record) {
  return folder.machine_caller().transform([&](const Caller& caller) {
    return MasterQuery::at(known_masters(folder, record), caller, seconds(30));
  });
}

bool is_clone_of_master(const accounts::MachineFolder& folder,
                        const accounts::MachineRecord& record) {
  return record.is_master && !is_own_ip(record.machine.ip) &&
         check_page(folder, record.machine.master_address(), "/health");
}

std::string clone_error(const accounts::MachineRecord& record) {
  return "this machine is treated as a copy of " + record.name +
         ", because another machine answered " + "under that name; " + accounts::kAdviceToCopy;
}

Result<void> MachineStart::await(DaemonKind part,
                                 const std::function<Result<void>()>& works) const {
  for (const planning::Stopwatch watch;; std::this_thread::sleep_for(kStepPause)) {
    const Result<void> state = works();
    if (state) return {};
    if (part == DaemonKind::Agent && accounts::is_marked_as_copy(folder) &&
        watch.elapsed() > kMarkerGracePeriod)
      return refuse(clone_error(record));
    if (part == DaemonKind::Agent && accounts::is_marked_as_removed(folder) &&
        watch.elapsed() > kMarkerGracePeriod)
      return refuse(
          "this machine was removed from its cluster; run `meseta leave`, and join again");
    if (const auto runs = daemons.check(part); !runs) {
      const bool may_be_removed = part == DaemonKind::Etcd && record.complete;
      return refuse(
          runs.error().message +
          (may_be_removed ? "; if this master was removed, run `meseta leave --force`" : ""));
    }
    if (watch.elapsed() < kStepTimeout) continue;
    return refuse("the " + daemon_name(part) +
                  " is still not working after 60 s: " + state.error().message +
                  (record.complete || record.has_units ? "; see " + daemons.log_of(part) : ""));
  }
}

Result<void> MachineStart::await_page(DaemonKind part, const std::string& path) const {
  const std::string ip = listening_ip(record) == "0.0.0.0" ? "127.0.0.1" : record.machine.ip;
  const int port = record.machine.port + (part == DaemonKind::Agent ? 1 : 0);
  return await(part, [&] { return check_page(folder, ip + ":" + std::to_string(port), path); });
}

Result<void> MachineStart::await_etcd() const {
  return await(DaemonKind::Etcd, [&]() -> Result<void> {
    const auto etcd = accounts::EtcdMember::of(folder, record);
    TRY(etcd);
    const auto status = etcd->status();
    TRY(status);
    if (status->has_leader) return {};
    return refuse(
        "most of its members are not running; start them, or see `meseta init --recover`");
  });
}

Result<void> MachineStart::enroll(const std::string& token_secret) const {
  if (!folder.has("credential.json")) {
    TRY(folder.write("credential.json",
                     credential_text(accounts::machine_principal(record.name), new_secret())));
  }
  simdjson::dom::parser parser;
  Json credential;
  if (parser.parse(folder.read("credential.json").value_or("")).get(credential) !=
      simdjson::SUCCESS)
    return refuse(folder.file("credential.json") + " is damaged");
  const auto key = folder.public_key("agent/agent");
  TRY(key);
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("token").text(token_secret);
  json.key("secret").text(text_in(credential, "secret"));
  json.key("name").text(record.name);
  json.key("public_key").text(*key);
  write_machine(record.machine, json);
  json.close();
  auto master = masters_as_machine(folder, record);
  TRY(master);
  const auto joined = master->call("/machines/join", body);
  TRY(joined);
  if ((text_in(*joined, "role") == "master") != record.is_master)
    return refuse("the token is for another kind of machine");
  for (const std::string name : accounts::kSharedMasterFiles) {
    const std::string text = text_in(object_in(*joined, "files"), name);
    if (!text.empty() && !folder.has("master/" + name)) TRY(folder.write("master/" + name, text));
  }
  record.masters = texts_in(*joined, "masters");
  return folder.write("agent/agent.pem", text_in(*joined, "certificate"));
}

Result<void> MachineStart::become_voter() const {
  auto master = masters_as_machine(folder, record);
  TRY(master);
  std::string wait_reason;
  for (const planning::Stopwatch watch; watch.elapsed() < kStepTimeout;
       std::this_thread::sleep_for(2 * kStepPause)) {
    const auto step = master->call("/machines/member");
    TRY(step);
    const std::string state = text_in(*step, "etcd");
    if (state == "voter") return {};
    wait_reason = text_in(*step, "obstacle");
    if (state != "learner") continue;
    if (wait_reason.empty()) {
      wait_reason = "it has not reached the other members, or they cannot reach " +
                    record.machine.peer_url() + "; on each master, open the master's port + 3";
    }
    if (folder.has("master/etcd.yaml")) {
      TRY(daemons.check(DaemonKind::Etcd));
      continue;
    }
    accounts::Names members;
    for (const auto& [url, name] : members_in(*step, "members"))
      members.push_back((url == record.machine.peer_url() ? record.name : value_text(name)) + "=" +
                        url);
    TRY(folder.write("master/etcd.yaml",
                     etcd_settings(folder, record, {join_texts(members, ",")})));
    TRY(daemons.start(DaemonKind::Etcd));
  }
  return refuse("etcd has not joined the cluster after 60 s: " + wait_reason +
                (wait_reason.ends_with("unhealthy cluster")
                     ? "; first start each master that is down, or run `meseta machine remove`"
                     : ""));
}

Result<void> MachineStart::finish() const {
  TRY(folder.save(record));
  if (record.machine.has_agent) TRY(daemons.start(DaemonKind::Agent));
  return await_ready();
}

Result<void> MachineStart::create_cluster(const std::string& private_range) const {
  TRY(make_cluster_keys(flags, folder, record));
  TRY(folder.renew_master(record, accounts::unix_now()));
  TRY(write_daemon_settings(flags, folder, record, private_range));
  if (record.has_etcd()) {
    TRY(folder.write("master/etcd.yaml", etcd_settings(folder, record, {.is_new = true})));
    TRY(daemons.start(DaemonKind::Etcd));
    TRY(await_etcd());
    TRY(folder.write("master/etcd.yaml", etcd_settings(folder, record, {})));
  }
  TRY(restore_first_registry(flags, folder, record));
  TRY(daemons.start(DaemonKind::Master));
  TRY(await_page(DaemonKind::Master, "/leaderz"));
  auto master = masters_as_authority(folder, record);
  TRY(master);
  const auto machines = master->get("/machines");
  TRY(machines);
  std::string secret;
  if (list_in(*machines, "machines").empty()) {
    const auto token = TokenRequest{"role", "master"}.send(*master).and_then(accounts::parse_token);
    TRY(token);
    secret = token->secret;
  } else if (!folder.has("credential.json")) {
    return refuse("--store: another cluster has its registry there; choose another path");
  }
  TRY(enroll(secret));
  return finish();
}

Result<void> MachineStart::join_cluster(const std::string& token_secret,
                                        const std::string& private_range) const {
  // If an earlier run configured etcd, start it first. It may already be a voting member, without
  // which the cluster cannot elect a leader.
  if (folder.has("master/etcd.yaml")) TRY(daemons.start(DaemonKind::Etcd));
  TRY(write_daemon_settings(flags, folder, record, private_range));
  TRY(enroll(token_secret));
  if (record.is_master) {
    TRY(folder.renew_master(record, accounts::unix_now()));
    if (record.has_etcd()) TRY(become_voter());
    TRY(daemons.start(DaemonKind::Master));
  }
  return finish();
}

Result<void> MachineStart::renew_own_files() const {
  if (folder.has(kMovingMark)) {
    for (const std::string name : {"master/master.pem", "master/store.pem"})
      ::unlink(folder.file(name).c_str());
    if (record.has_etcd()) TRY(folder.write("master/etcd.yaml", etcd_settings(folder, record, {})));
  }
  TRY(folder.renew_master(record, accounts::unix_now()));
  return {};
}

// Registers the new peer URL of this machine's etcd member. Until then the other members cannot
// connect to this member, but it connects to them and so can still vote.
Result<void> MachineStart::move_member() const {
  return await(DaemonKind::Etcd, [&]() -> Result<void> {
    const auto etcd = accounts::EtcdMember::of(folder, record);
    TRY(etcd);
    const auto members = etcd->members();
    if (!members) return refuse(members.error().message);
    const auto own = std::ranges::find(*members, record.name, &accounts::EtcdMember::Entry::name);
    if (own == members->end()) return refuse("it is not a member of the etcd cluster");
    const auto moved = etcd->set_peer_url(*own, record.machine.peer_url());
    return moved ? Result<void>() : refuse(moved.error().message);
  });
}

Result<void> MachineStart::start_again() const {
  const bool moves = folder.has(kMovingMark);
  if (record.is_master) {
    TRY(renew_own_files());
    if (record.has_etcd()) TRY(daemons.start(DaemonKind::Etcd));
    if (record.has_etcd() && moves) TRY(await_etcd().and_then([&] { return move_member(); }));
    TRY(daemons.start(DaemonKind::Master));
  }
  if (moves) {
    TRY(await_page(DaemonKind::Master, "/readyz"));
    TRY(claim_address(record.machine));
    ::unlink(folder.file(kMovingMark).c_str());
  }
  return record.machine.has_agent ? daemons.start(DaemonKind::Agent) : Result<void>();
}

// Waits until the agent is ready. If the machine has lost its IP address, the agent registers a new
// address by itself. This function then waits for the new address and restarts the agent.
Result<void> MachineStart::await_agent() const {
  const auto notice = folder.read("agent/notice.json").and_then(accounts::read_notice);
  if (record.is_master || !notice || !notice->refuses_copies ||
      !accounts::has_lost_address(folder, record))
    return await_page(DaemonKind::Agent, "/readyz");
  const auto read_new_address = [&]() -> Result<void> {
    const auto stored = folder.record();
    TRY(stored);
    if (stored->machine.ip == record.machine.ip)
      return refuse(record.machine.ip + " is no longer an address of this machine");
    record = *stored;
    return {};
  };
  TRY(await(DaemonKind::Agent, read_new_address));
  daemons.stop();
  TRY(daemons.start(DaemonKind::Agent));
  return await_page(DaemonKind::Agent, "/readyz");
}

Result<void> MachineStart::await_ready() const {
  if (record.has_etcd()) TRY(await_etcd());
  if (record.is_master) TRY(await_page(DaemonKind::Master, "/readyz"));
  if (record.machine.has_agent) TRY(await_agent());
  auto master = masters_as_machine(folder, record);
  TRY(master);
  if (record.is_master) TRY(master->call("/machines/reach", R"({"part": "master"})"));
  if (record.is_master) await_listing(folder, record);
  if (!record.machine.has_agent) return {};
  const auto reached = master->call("/machines/reach", R"({"part": "agent"})");
  // An agent behind NAT legitimately uses an address that is not local, so report such an address
  // only if the leader cannot reach the agent.
  if (!reached && master->status() == 400 && !is_own_ip(record.machine.ip)) {
    return refuse("the leader cannot reach this machine at " + record.machine.ip +
                  ", which is not one of its addresses; specify a different --ip");
  }
  TRY(reached);
  return {};
}

Result<void> MachineStart::claim_address(const accounts::Machine& place) const {
  const auto body = accounts::machine_claim(folder, &place);
  TRY(body);
  auto master = masters_as_machine(folder, record);
  TRY(master);
  const auto renewed = master->call("/machines/renew", *body);
  if (std::cmp_equal(master->status(), kCopyStatus)) return refuse(clone_error(record));
  TRY(renewed);
  return folder.write("agent/agent.pem", text_in(*renewed, "certificate"));
}

Result<void> MachineStart::change_address() const {
  accounts::Machine place = record.machine;
  place.ip = flags.get("ip").value_or("");
  TRY(record.is_master ? folder.write(kMovingMark, "") : claim_address(place));
  daemons.stop();
  record.machine = place;
  return record.is_master ? folder.add_master(record, place.master_address()) : folder.save(record);
}

Result<void> MachineStart::force_new_cluster() const {
  daemons.stop();
  TRY(renew_own_files());
  {
    // Put `force-new-cluster` into a temporary configuration file, because every later start with
    // this setting would drop the other members again.
    const accounts::MachineFolder forced(folder.file("master/recovery"));
    TRY(make_folder(forced.file("master")));
    TRY(forced.write("master/etcd.yaml", etcd_settings(folder, record, {.is_forced = true})));
    const auto alone = child_daemons(forced);
    const auto led = alone->start(DaemonKind::Etcd).and_then([&] {
      return MachineStart{flags, folder, record, *alone}.await_etcd();
    });
    alone->stop();
    remove_tree(forced.path());
    TRY(led);
  }
  return start_again();
}

Result<accounts::Names> MachineStart::recover() const {
  const auto etcd = accounts::EtcdMember::of(folder, record);
  TRY(etcd);
  const auto members = etcd->members();
  // If etcd already has only one member, an earlier recovery was interrupted, and only the removal
  // of the other machines remains to be done.
  if (!members || members->size() > 1) {
    for (const std::string& address : known_masters(folder, record)) {
      if (check_page(folder, address, "/leaderz"))
        return refuse("--recover: " + address + " is the leader, so there is nothing to recover");
    }
    TRY(force_new_cluster());
  }
  TRY(await_page(DaemonKind::Master, "/leaderz"));
  auto master = masters_as_authority(folder, record);
  TRY(master);
  const auto page = master->get("/machines");
  TRY(page);
  accounts::Names others;
  for (const Json machine : list_in(*page, "machines")) {
    if (text_in(machine, "role") == "master" && text_in(machine, "name") != record.name)
      others.push_back(text_in(machine, "name"));
  }
  for (const std::string& name : others)
    TRY(master->call("/machines/remove", json_object({{"name", json_quoted(name)}})));
  return others;
}

}  // namespace meseta::cli
