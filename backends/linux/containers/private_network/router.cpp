#include "backends/linux/containers/private_network/router.hpp"

#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "backends/linux/containers/netlink/firewall_generation.hpp"
#include "backends/linux/containers/private_network/firewall_check.hpp"
#include "backends/linux/containers/private_network/udp_flows.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/crc32c.hpp"
#include "text/page_values.hpp"

namespace meseta::private_network {

namespace {

constexpr const char* kRouterFolders = "/run/meseta/routers";
constexpr const char* kUplinkFile = "/uplink";

// The chains of Meseta's nftables table on the machine. Connections from 127.0.0.1 and from
// instances are masqueraded with the machine's address, because the router could not send replies
// to their original addresses.
constexpr const char* kMachineChains = R"(
  chain prerouting {
    type nat hook prerouting priority dstnat
    ip daddr != 127.0.0.0/8 fib daddr type local meta l4proto . th dport @open dnat to $router
  }
  chain output {
    type nat hook output priority -100
    fib daddr type local meta l4proto . th dport @open dnat to $router
    ip daddr 127.0.0.0/8 meta l4proto . th dport @loopback dnat to $router
  }
  chain input {
    type filter hook input priority filter
    iifname $link ct state new ip daddr 127.0.0.0/8 drop
    iifname $link ct direction original tcp dport @daemons reject with tcp reset
    iifname $link ct direction original udp dport @daemons reject
  }
  chain forward {
    type filter hook forward priority filter
    oifname $link ct state new ct status & dnat == 0 drop
  }
  chain postrouting {
    type nat hook postrouting priority srcnat
    ip saddr $router masquerade
    oifname $link ip saddr 127.0.0.0/8 masquerade
  }
)";

std::string router_id(const std::string& work) {
  std::error_code error;
  std::array<char, 9> digits{};
  std::snprintf(digits.data(), digits.size(), "%08x",
                crc32c(std::filesystem::weakly_canonical(work, error).string()));
  return digits.data();
}

// Sets the sysctls of the router's namespace. They are set explicitly, because a new namespace
// inherits some values from the machine.
Result<void> set_router_settings() {
  for (const std::string links : {"ipv4/conf/all/", "ipv4/conf/default/"}) {
    // With strict reverse-path filtering, no instance can use another instance's address.
    TRY(set_network_setting(links + "rp_filter", "1"));
    TRY(set_network_setting(links + "arp_ignore", "0"));
    TRY(set_network_setting(links + "send_redirects", "0"));
  }
  static_cast<void>(set_network_setting("ipv6/conf/default/disable_ipv6", "1"));
  return set_network_setting("ipv4/ip_forward", "1");
}

// Returns an unused address for the router's up0. Other agents on the machine have their own
// routers, so the search starts at a position that depends on the router's `id`.
Result<Ip> free_uplink(netlink::Socket& machine, const services::IpRange& range,
                       const std::string& id) {
  const auto routes = netlink::routes(machine);
  TRY(routes);
  constexpr std::uint32_t kPairs = services::IpRange::kLinkAddresses / 2 - 1;
  for (std::uint32_t i = 0; i < kPairs; ++i) {
    const Ip ip = range.first + 3 + 2 * ((crc32c(id) % kPairs + i) % kPairs);
    if (std::ranges::count(*routes, netlink::Address{ip}, &netlink::Route::to) == 0) return ip;
  }
  return refuse("the machine has too many routers; see /run/meseta/routers");
}

void change_trusted_zone(const std::string& change) {
  static_cast<void>(run_tool({"firewall-cmd", "--zone=trusted", change}));
  static_cast<void>(run_tool({"firewall-cmd", "--zone=trusted", change, "--permanent"}));
}

std::string nft_set_line(const char* name, const char* type,
                         const std::vector<std::string>& elements) {
  return std::string("  set ") + name + " { type " + type + ";" +
         (elements.empty() ? "" : " elements = { " + join_texts(elements, ", ") + " }") + " }\n";
}

}  // namespace

Result<std::string> run_tool(std::vector<std::string> words, const std::string& input) {
  const std::string name = std::exchange(words.front(), system_program(words.front()));
  if (words.front().empty()) return refuse("the program " + name + " is not installed");
  auto output =
      run_program({.arguments = std::move(words), .input = input, .error_in_first_line = true});
  if (!output) return refuse(name + ": " + output.error().message);
  return output;
}

Result<void> ensure_address(netlink::Socket& socket, const netlink::Link& link, Ip ip) {
  const auto present = netlink::addresses(socket, link);
  TRY(present);
  if (std::ranges::count(*present, ip, &netlink::Address::ip) > 0) return {};
  return netlink::add_address(socket, link, {ip});
}

Result<void> remove_link_named(netlink::Socket& socket, const std::string& name) {
  const auto link = netlink::find_link(socket, name);
  TRY(link);
  return *link ? netlink::remove_link(socket, **link) : Result<void>();
}

Router::Router(const std::string& work)
    : id_(router_id(work)), folder_(kRouterFolders + ("/" + id_)) {}

bool Router::exists() const { return access(folder_.c_str(), F_OK) == 0; }

Result<void> Router::open_namespace() {
  if (auto kept = NetworkNamespace::open(namespace_path());
      kept && kept->run([] { return Result<void>(); })) {
    inside_.emplace(*std::move(kept));
    return {};
  }
  mkdir(std::filesystem::path(kRouterFolders).parent_path().c_str(), 0755);
  mkdir(kRouterFolders, 0700);
  if (mkdir(folder_.c_str(), 0700) != 0 && errno != EEXIST)
    return refuse("make " + folder_ + ": " + strerror(errno));
  for (const std::string& file : {namespace_path(), folder_ + kUplinkFile}) ::unlink(file.c_str());
  auto created = NetworkNamespace::make();
  TRY(created);
  TRY(created->run(set_router_settings));
  TRY(created->bind_mount_at(namespace_path()));
  inside_.emplace(*std::move(created));
  return {};
}

Result<void> Router::check_uplink(netlink::Socket& machine) const {
  const auto link = netlink::get_link(machine, link_name());
  TRY(link);
  const auto addresses = netlink::addresses(machine, *link);
  TRY(addresses);
  if (std::ranges::count(*addresses, machine_end(), &netlink::Address::ip) == 0)
    return refuse("the interface " + link_name() + " has lost its address");
  const auto routes = netlink::routes(machine);
  TRY(routes);
  if (std::ranges::count(*routes, netlink::Address{uplink_}, &netlink::Route::to) == 0)
    return refuse("the interface " + link_name() + " has lost its route");
  return {};
}

Result<void> Router::make_uplink(const services::IpRange& range) {
  auto machine = netlink::Socket::open();
  TRY(machine);
  uplink_ = services::parse_ip(read_file(folder_ + kUplinkFile).value_or(""));
  if (range.contains(uplink_) && check_uplink(*machine)) return {};
  ::unlink((folder_ + kUplinkFile).c_str());
  TRY(remove_link_named(*machine, link_name()));
  const auto ip = free_uplink(*machine, range, id_);
  TRY(ip);
  TRY(netlink::add_veth(*machine, {link_name(), kUplink, inside_->descriptor()}));
  const auto outer = netlink::get_link(*machine, link_name());
  TRY(outer);
  TRY(netlink::change_link(*machine, *outer, {.up = true, .route_localnet = 1}));
  TRY(netlink::add_address(*machine, *outer, {*ip - 1}));
  TRY(netlink::add_route(*machine, {.to = {*ip}, .link = outer->index}));
  auto router = inside_->run([] { return netlink::Socket::open(); });
  TRY(router);
  const auto inner = netlink::get_link(*router, kUplink);
  TRY(inner);
  TRY(netlink::change_link(*router, *inner, {.up = true}));
  TRY(netlink::add_address(*router, *inner, {*ip}));
  // Route only the machine's address and the default route through up0. The rest of the private
  // range is routed into the tunnel.
  TRY(netlink::add_route(*router, {.to = {*ip - 1}, .link = inner->index}));
  TRY(netlink::add_route(*router, {.to = {0, 0}, .link = inner->index, .gateway = *ip - 1}));
  uplink_ = *ip;
  return write_durably(folder_ + kUplinkFile, services::ip_text(*ip));
}

Result<void> Router::create(const services::IpRange& range, Ip own) {
  if (own == 0)
    return refuse("the masters' --private-network-range has no free addresses for this agent");
  ports_.reset();
  TRY(open_namespace());
  auto router = inside_->run([] { return netlink::Socket::open(); });
  TRY(router);
  const auto loopback = netlink::get_link(*router, "lo");
  TRY(loopback);
  TRY(netlink::change_link(*router, *loopback, {.up = true}));
  for (const Ip ip : {own, range.gateway()}) TRY(ensure_address(*router, *loopback, ip));
  // Remove this router's earlier addresses, because they may have been given to another router.
  for (const auto& one :
       netlink::addresses(*router, *loopback).value_or(std::vector<netlink::Address>())) {
    if (one.ip != own && range.routers().contains(one.ip))
      TRY(netlink::remove_address(*router, *loopback, one));
  }
  return make_uplink(range);
}

Result<void> Router::load(const std::string& script) const {
  if (script.empty()) return {};
  TRY(inside_->run([&] { return run_tool({"nft", "-f", "-"}, script); }));
  return {};
}

std::string Router::machine_script(const Ports& ports) const {
  const auto elements = [](const auto& keys, auto text_of) {
    std::vector<std::string> all;
    all.reserve(keys.size());
    for (const auto key : keys) all.push_back(text_of(key));
    return all;
  };
  const auto number = [](std::uint16_t port) { return std::to_string(port); };
  const std::string table = "table ip " + link_name();
  return "define router = " + services::ip_text(uplink_) + "\ndefine link = \"" + link_name() +
         "\"\n" + table + "\ndelete " + table + "\n" + table + " {\n" +
         nft_set_line("open", "inet_proto . inet_service", elements(ports.open, port_element)) +
         nft_set_line("loopback", "inet_proto . inet_service",
                      elements(ports.loopback, port_element)) +
         nft_set_line("daemons", "inet_service", elements(ports.daemons, number)) + kMachineChains +
         guard_script(guarded_) + firewall_check_script() + "}\n";
}

Result<void> Router::load_machine_table(const Ports& ports) {
  TRY(run_tool({"nft", "-f", "-"}, machine_script(ports)));
  const auto has_udp = [](const auto& keys) { return keys.upper_bound(UINT16_MAX) != keys.end(); };
  const bool publishes_udp = has_udp(ports.open) || has_udp(ports.loopback);
  if (std::exchange(has_had_udp_, publishes_udp) || publishes_udp)
    remove_stale_flows(ports, uplink_);
  return {};
}

Result<void> Router::guard_links(netlink::Socket& machine, const Ports& ports, bool lacks_table) {
  auto links = links_to_guard(machine);
  TRY(links);
  if (std::exchange(guarded_, *std::move(links)) != guarded_ || lacks_table)
    TRY(load_machine_table(ports));
  return start_forwarding(guarded_, link_name());
}

Result<bool> Router::place_forward_rules() const {
  constexpr int kForwardChangesMax = 6;
  if (system_program("iptables").empty()) return true;
  for (int changes = 0; changes < kForwardChangesMax; ++changes) {
    // iptables cannot list the whole table if nft has added a rule that iptables does not
    // understand. In that case, list only FORWARD.
    auto listing = run_tool({"iptables", "-w", "1", "-S"});
    if (!listing) listing = run_tool({"iptables", "-w", "1", "-S", "FORWARD"});
    if (!listing) break;
    std::vector<std::string> words = next_forward_change(*listing, link_name());
    if (words.empty()) return true;
    words.insert(words.begin(), {"iptables", "-w", "5"});
    TRY(run_tool(std::move(words)));
  }
  return false;
}

Result<void> Router::set_ports(const Ports& ports) {
  if (ports_ == ports) return {};
  if (std::exchange(ports_, std::nullopt)) {
    TRY(load_machine_table(ports));
  } else {
    auto machine = netlink::Socket::open();
    TRY(machine);
    TRY(guard_links(*machine, ports, true));
    TRY(place_forward_rules());
  }
  ports_ = ports;
  return {};
}

Result<void> Router::repair_firewall() {
  auto machine = netlink::Socket::open();
  TRY(machine);
  TRY(check_uplink(*machine));
  if (!ports_) return {};
  const std::optional<std::uint32_t> generation = netlink::firewall_generation();
  if (generation && generation == verified_generation_)
    return guard_links(*machine, *ports_, false);
  const auto rules = run_tool({"nft", "list", "chain", "ip", link_name(), "postrouting"});
  TRY(guard_links(*machine, *ports_, rules.value_or("").find("masquerade") == std::string::npos));
  const Result<bool> are_placed = place_forward_rules();
  TRY(are_placed);
  if (*are_placed) verified_generation_ = generation;
  return {};
}

// firewalld has its own table, to which other programs cannot add rules, so a zone is used instead,
// as Docker does. The link is also added to the permanent settings, so that it survives a reload.
bool Router::join_trusted_zone() const {
  if (system_program("firewall-cmd").empty() ||
      !run_tool({"nft", "--terse", "list", "table", "inet", "firewalld"}) ||
      run_tool({"firewall-cmd", "--get-zone-of-interface=" + link_name()}))
    return false;
  change_trusted_zone("--add-interface=" + link_name());
  return true;
}

void Router::leave_trusted_zone() const {
  change_trusted_zone("--remove-interface=" + link_name());
}

std::optional<std::uint32_t> Router::first_open_port() const {
  return ports_ && !ports_->open.empty() ? std::optional(*ports_->open.begin()) : std::nullopt;
}

void Router::remove() {
  if (!exists()) return;
  leave_trusted_zone();
  for (const std::string side : {"-i", "-o"}) {
    while (run_tool({"iptables", "-w", "5", "-D", "FORWARD", side, link_name(), "-j", "ACCEPT"})) {
    }
  }
  // Remove the links explicitly. The kernel would remove them with the namespace, but only after a
  // delay. wireguard-go exits when its link is removed.
  const auto remove_links = [this]() -> Result<void> {
    auto socket = netlink::Socket::open();
    TRY(socket);
    for (const std::string& name : {link_name(), "mw" + id_, "mv" + id_})
      TRY(remove_link_named(*socket, name));
    return {};
  };
  static_cast<void>(remove_links());
  // This router's link has already been removed, so the last agent on the machine finds no router
  // and disables forwarding. The table is deleted afterwards, because it protects the machine while
  // forwarding is on.
  if (auto machine = netlink::Socket::open()) stop_forwarding(*machine);
  static_cast<void>(run_tool({"nft", "delete", "table", "ip", link_name()}));
  if (std::exchange(has_had_udp_, false)) remove_stale_flows({}, uplink_);
  if (const auto kept = NetworkNamespace::open(namespace_path()))
    static_cast<void>(kept->run(remove_links));
  inside_.reset();
  ports_.reset();
  umount2(namespace_path().c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  remove_tree(folder_);
}

}  // namespace meseta::private_network
