#include "backends/linux/containers/private_network/router_keeper.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "services/network/name_settings.hpp"

namespace meseta::private_network {

namespace {

constexpr const char* kRouterTableFile = "/table";
constexpr const char* kOpenedPortsFile = "/ports";
constexpr const char* kSilentAgentsFile = "/silent";
constexpr int kRoundsPerCheck = 5;

}  // namespace

RouterKeeper::RouterKeeper(const std::string& work, std::uint16_t port)
    : router_(work), tunnel_(router_, port), port_(port) {
  const auto stored =
      services::read_network_update(read_file(router_.folder() + kRouterTableFile).value_or(""));
  if (!stored) {
    // Without a stored table, no container has been admitted yet, so any existing router can be
    // removed.
    router_.remove();
    return;
  }
  std::istringstream ports(read_file(router_.folder() + kOpenedPortsFile).value_or(""));
  for (std::uint32_t key = 0; ports >> key;) opened_.insert(key);
  RouterTable::Change unused;
  table_.apply(*stored, unused);
  services::PeerLiveness::Agents silent;
  std::istringstream agents(read_file(router_.folder() + kSilentAgentsFile).value_or(""));
  for (std::uint64_t agent = 0; agents >> agent;) silent.insert(agent);
  table_.avoid(silent, unused);
  probe_ = PathProbe(std::move(silent));
  report_.router = table_.own_router();
  report_.key = tunnel_.public_key().value_or("");
  mtu_ = private_mtu(table_.own_endpoint().ip);
  is_open_ = router_.create(table_.terms().range, table_.own_router()) && start_relay();
}

std::set<std::string> RouterKeeper::spaces_with_members() const {
  std::set<std::string> spaces;
  std::error_code error;
  for (const auto& folder : std::filesystem::directory_iterator(kNetworkFolders, error)) {
    const auto member = Membership::read(folder.path());
    if (member && member->router == router_.namespace_path()) spaces.insert(member->space);
  }
  return spaces;
}

// Returns the full update `whole`, changed so that it keeps the namespaces that still have
// instances on this machine. A master that has lost its registry does not know these namespaces.
services::NetworkUpdate RouterKeeper::retain_running(services::NetworkUpdate whole) {
  std::set<std::string> spaces = spaces_with_members();
  for (const services::NetworkEntry& entry : whole.entries) spaces.erase(entry.space);
  retained_.clear();
  for (const services::NetworkEntry& entry : table_.as_update().entries) {
    if (spaces.contains(entry.space)) retained_[entry.key()] = entry.space;
  }
  for (const std::string& space : whole.kept_namespaces)
    std::erase_if(retained_, [&](const auto& one) { return one.second == space; });
  whole.kept_namespaces.insert(whole.kept_namespaces.end(), spaces.begin(), spaces.end());
  return whole;
}

void RouterKeeper::drop_retained() {
  if (retained_.empty()) return;
  const std::set<std::string> spaces = spaces_with_members();
  services::NetworkUpdate update{.revision = table_.revision(), .settings = table_.terms()};
  for (const auto& [key, space] : retained_) {
    if (!spaces.contains(space)) update.removed.push_back(key);
  }
  if (!update.removed.empty()) apply({&update, 1});
}

void RouterKeeper::apply(std::span<const services::NetworkUpdate> updates) {
  RouterTable::Change change;
  for (const services::NetworkUpdate& update : updates) {
    table_.apply(update.is_full_table ? retain_running(update) : update, change);
    for (const services::NetworkEntry& entry : update.entries) retained_.erase(entry.key());
    for (const std::string& key : update.removed) retained_.erase(key);
  }
  is_stored_ = false;
  apply_change(std::move(change));
}

void RouterKeeper::apply_change(RouterTable::Change change) {
  if (table_.empty()) {
    relay_ = nullptr;
    checks_ = {};
    probe_ = {};
    router_.remove();
    table_.avoid({}, change);
    opened_.clear();
    is_open_ = false;
    report_ = {.applied = table_.revision(), .used_ports = std::move(report_.used_ports)};
    return;
  }
  change.whole = change.whole || !is_open_;
  Result<void> changed = change_router(change);
  if (!changed && !std::exchange(change.whole, true)) changed = change_router(change);
  is_open_ = changed.has_value();
  report_.failure = changed ? "" : changed.error().message;
  if (changed) report_.applied = table_.revision();
  // Remove the UDP flows to withdrawn instances. An active UDP flow never expires, so it would keep
  // going to the old instance.
  if (changed) forget_flows(change.withdrawn, {"-p", "udp"});
  // Check immediately, so that the report that confirms a new port also says whether the port can
  // be reached.
  if (changed && (change.whole || rounds_until_check_ == 0)) check_machine();
}

void RouterKeeper::withdraw() {
  table_ = {};
  retained_.clear();
  apply_change({});
}

void RouterKeeper::check_machine() {
  rounds_until_check_ = kRoundsPerCheck;
  checks_.check_set_up(router_, table_);
  report_.faults = checks_.faults();
  report_.why_unchecked = checks_.why_unchecked();
}

void RouterKeeper::update_resolver() {
  if (!start_relay()) return;
  const std::string text = resolver_text(table_.terms().range);
  if (std::exchange(resolver_, text) == text) return;
  std::error_code error;
  for (const auto& folder : std::filesystem::directory_iterator(kNetworkFolders, error)) {
    const auto member = Membership::read(folder.path());
    if (member && member->router == router_.namespace_path())
      Membership::update_resolver(folder.path(), text);
  }
}

Result<void> RouterKeeper::start_relay() {
  const Ip gateway = table_.terms().range.gateway();
  if (relay_ && relay_->gateway() == gateway) return {};
  if (!needs_relay(HostResolver::read(), table_.terms().range)) return {};
  auto started = ResolverRelay::start(router_.inside(), gateway);
  TRY(started);
  relay_ = *std::move(started);
  return {};
}

Result<void> RouterKeeper::change_router(const RouterTable::Change& change) {
  if (change.whole) {
    TRY(router_.create(table_.terms().range, table_.own_router()));
    store();
    TRY(start_relay());
    mtu_ = private_mtu(table_.own_endpoint().ip);
    report_.router = table_.own_router();
    TRY(tunnel_.public_key().transform([&](std::string key) { report_.key = std::move(key); }));
  }
  // Update the tunnel first, because a new instance needs its route before connections are sent to
  // it. A failure of the tunnel is returned only at the end, so that it cannot keep outdated rules
  // in force.
  Result<void> routed = tunnel_.apply_change(table_, change);
  TRY(router_.load(change.whole ? table_.whole_script(machine_address()) : change.script));
  TRY(open_ports());
  TRY(update_hosts_files(change));
  return routed;
}

Result<void> RouterKeeper::open_ports() {
  Router::Ports ports{.daemons = table_.daemon_ports()};
  for (const services::PublishedPort& one : table_.published()) {
    if (std::ranges::binary_search(report_.used_ports, one.key())) continue;
    (one.loopback ? ports.loopback : ports.open).insert(one.key());
  }
  // Add this agent's own port explicitly, because the table may list the agent with a different
  // port.
  ports.daemons.insert(port_);
  TRY(router_.set_ports(ports));
  ports.open.merge(ports.loopback);
  if (std::exchange(opened_, ports.open) == opened_) return {};
  rounds_until_check_ = 0;
  std::string text;
  for (const std::uint32_t key : opened_) text += std::to_string(key) + "\n";
  return write_durably(router_.folder() + kOpenedPortsFile, text);
}

Result<void> RouterKeeper::update_hosts_files(const RouterTable::Change& change) {
  if (!change.whole && change.renamed.empty() && stale_hosts_.empty()) return {};
  const std::set<Ip> behind = std::exchange(stale_hosts_, {});
  const auto is_renamed = [&](const std::string& label) { return change.renamed.contains(label); };
  // Caches the lines of /etc/hosts by the labels of an instance, because equal labels give equal
  // names.
  std::map<std::vector<std::string>, std::vector<std::string>> names;
  std::error_code error;
  for (const auto& folder : std::filesystem::directory_iterator(kNetworkFolders, error)) {
    const auto member = Membership::read(folder.path());
    if (!member || member->router != router_.namespace_path()) continue;
    const std::vector<std::string> labels = table_.labels_of(member->address);
    if (labels.empty() || !(change.whole || behind.contains(member->address) ||
                            std::ranges::any_of(labels, is_renamed)))
      continue;
    const auto [known, is_new] = names.try_emplace(labels);
    if (is_new) known->second = table_.names_for(member->address);
    const Result<bool> written =
        member->update_names(folder.path(), table_.as_seen_by(member->address, known->second));
    if (written && !*written) stale_hosts_.insert(member->address);
    // Ignore the error if the membership has disappeared, which means that the container has just
    // ended.
    if (!written && Membership::read(folder.path())) TRY(written);
  }
  return {};
}

// Returns the address at which instances reach the machine, which `host-gateway` stands for. This
// is the agent's address, which instances can reach anyway. If that is a loopback address, which
// they cannot use, it is the machine's end of up0.
Ip RouterKeeper::machine_address() const {
  constexpr Ip kLoopbackNetwork = 127;
  const Ip own = table_.own_endpoint().ip;
  return own >> 24U == kLoopbackNetwork ? router_.machine_end() : own;
}

// Removes the router's tracked connections that go to the `withdrawn` instances and match `filter`,
// which holds arguments for the program conntrack.
void RouterKeeper::forget_flows(const std::set<Ip>& withdrawn,
                                const std::vector<std::string>& filter) const {
  if (withdrawn.empty()) return;
  const auto conntrack = [&](std::vector<std::string> words) {
    words.insert(words.end(), filter.begin(), filter.end());
    words.insert(words.begin(), {"conntrack", "--dst-nat"});
    return run_tool(std::move(words));
  };
  static_cast<void>(router_.inside().run([&] {
    return conntrack({"-L"}).transform([&](const std::string& all) {
      for (const Ip ip : withdrawn) {
        const std::string address = services::ip_text(ip);
        if (all.find("src=" + address + " ") == std::string::npos) continue;
        static_cast<void>(conntrack({"-D", "--reply-src", address}));
      }
    });
  }));
}

void RouterKeeper::set_used_ports(std::vector<std::uint32_t> keys) {
  std::erase_if(keys, [this](std::uint32_t key) { return opened_.contains(key); });
  if (std::exchange(report_.used_ports, keys) != keys && is_open_)
    is_open_ = open_ports().has_value();
}

void RouterKeeper::maintain() {
  drop_retained();
  if (table_.empty()) return;
  is_open_ = is_open_ && open_ports() && router_.repair_firewall() && tunnel_.check() &&
             update_hosts_files({});
  if (!is_open_) apply_change({});
  if (is_open_ && --rounds_until_check_ <= 0) {
    update_resolver();
    checks_.check_resolver(router_, table_.terms().range);
    check_machine();
  }
  store();
}

void RouterKeeper::probe() {
  if (!router_.is_created()) return;
  probe_.next_round(router_, table_, mtu_);
  report_.unreached = is_open_ ? probe_.unreached(table_) : std::vector<Endpoint>();
  report_.silent.assign(probe_.silent().begin(), probe_.silent().end());
  report_.silent.resize(
      is_open_ ? std::min(report_.silent.size(), services::NetworkReport::kListMax) : 0);
  is_open_ = is_open_ && tunnel_.limit_packets(table_, probe_.packet_limit(tunnel_.packet_limit()));
  if (probe_.silent() == table_.silent()) return;
  services::PeerLiveness::Agents before = table_.silent();
  before.insert(probe_.silent().begin(), probe_.silent().end());
  RouterTable::Change change;
  table_.avoid(probe_.silent(), change);
  // Store both the old and the new silent agents before changing the router. If this process is
  // killed, the next process must know every agent that the router may still avoid.
  store_silent(before);
  // If the load fails or is skipped, maintain() loads the whole table later. The flows are removed
  // in any case, because the router may still be carrying traffic.
  is_open_ = is_open_ && router_.load(change.script);
  forget_flows(change.withdrawn, {"-p", "udp"});
  // Also remove TCP connections that are still being set up. The client then resends its SYN, which
  // goes to another instance.
  forget_flows(change.withdrawn, {"-p", "tcp", "--state", "SYN_SENT"});
  store_silent(table_.silent());
}

void RouterKeeper::store_silent(const services::PeerLiveness::Agents& agents) const {
  std::string text;
  for (const std::uint64_t agent : agents) text += std::to_string(agent) + "\n";
  static_cast<void>(write_durably(router_.folder() + kSilentAgentsFile, text));
}

void RouterKeeper::store() {
  if (is_stored_ || table_.empty()) return;
  is_stored_ =
      write_durably(router_.folder() + kRouterTableFile, to_bytes(table_.as_update())).has_value();
}

bool RouterKeeper::expects(Ip address) const {
  return is_open_ && !table_.space_of(address).empty();
}

Result<void> RouterKeeper::admit(const ContainerPlan& plan) {
  TRY(start_relay());
  resolver_.clear();
  const Ip address = services::parse_ip(plan.network.private_address);
  const Membership member{.router = router_.namespace_path(),
                          .space = table_.space_of(address),
                          .hostname = plan.hostname,
                          .address = address,
                          .gateway = table_.terms().range.gateway(),
                          .mtu = mtu_};
  ContainerPlan::Network network = plan.network;
  for (std::string& line : network.extra_hosts) {
    if (line.starts_with(services::kHostGateway))
      line.replace(0, services::kHostGateway.size(), services::ip_text(machine_address()));
  }
  return member.store(network, resolver_text(table_.terms().range),
                      table_.as_seen_by(address, table_.names_for(address)));
}

}  // namespace meseta::private_network
