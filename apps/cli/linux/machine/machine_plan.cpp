#include "cli/linux/machine/machine_plan.hpp"

#include <arpa/inet.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstring>
#include <filesystem>
#include <thread>

#include "backends/linux/accounts/etcd_member.hpp"
#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "cli/linux/machine/machine_files.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kMachineFolder = "/var/lib/meseta/machine";
constexpr std::uint64_t kFirstPortMax = UINT16_MAX + 1 - accounts::Machine::kPorts;
// The largest allowed difference between this machine's clock and the master's clock. It must be
// well below the five minutes for which a ticket is valid.
constexpr std::int64_t kMachineClockSecondsMax = 60;
// How many times to try a port that is in use. The daemons of a previous run that was killed may
// still be shutting down.
constexpr int kPortTries = 20;
constexpr std::chrono::milliseconds kPortPause(50);

// Tests whether a socket can be bound to the address. Returns 0 on success, and otherwise errno.
int try_to_listen(const std::string& ip, int port) {
  const Descriptor probe(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const int on = 1;
  setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  const sockaddr_in address{.sin_family = AF_INET,
                            .sin_port = htons(static_cast<std::uint16_t>(port)),
                            .sin_addr = {inet_addr(ip.c_str())}};
  const bool bound =
      bind(probe.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  return bound ? 0 : errno;
}

Result<std::string> planned_ip(const Flags& flags, const std::optional<JoinTarget>& invited,
                               bool is_master) {
  const auto given = flags.get("ip");
  // Without --ip, use the local address of the route to the master. The first machine has no
  // master, so it uses 192.0.2.1, which is reserved for documentation (RFC 5737) and so selects the
  // default route.
  if (!given) {
    const std::string& master = invited ? invited->contact.master : "192.0.2.1";
    const std::string ip = ip_towards(master.substr(0, master.find(':')));
    return ip.empty() ? reachable_ip("0.0.0.0") : ip;
  }
  in_addr address{};
  if (inet_pton(AF_INET, given->c_str(), &address) != 1 || address.s_addr == 0)
    return invalid_value("--ip", *given, "the IPv4 address at which others reach this machine");
  if (is_master && !is_own_ip(*given))
    return refuse("--ip: " + *given + " is not an address of this machine");
  return *given;
}

accounts::StoreKind planned_store(const Flags& flags, const std::optional<JoinTarget>& invited) {
  if (invited) return invited->contact.store;
  if (flags.has("store")) return accounts::StoreKind::External;
  const bool has_client =
      Coordinator::create({.url = {.kind = StoreUrl::Kind::Etcd, .servers = {"localhost:1"}}})
          .has_value();
  return has_client && !installed_program("etcd").empty() ? accounts::StoreKind::OwnEtcd
                                                          : accounts::StoreKind::Folder;
}

}  // namespace

Flag machine_folder_flag() {
  return {.name = "dir",
          .value = "DIR",
          .help = "Folder for all keys, settings and data of this machine.",
          .standard = kMachineFolder};
}

std::vector<Flag> machine_plan_flags() {
  return {
      {.name = "foreground",
       .help =
           "Run the daemons until Ctrl-C, without systemd. The same command starts them again."},
      machine_folder_flag(),
      {.name = "ip",
       .value = "ADDRESS",
       .help = "IPv4 address at which other machines reach this machine. With 127.0.0.1, other "
               "machines cannot connect. To change the address, run the command again.",
       .standard = "the source address of the default route, or of the route to the master"},
      {.name = "port",
       .value = "PORT",
       .help = "Port of the master. The agent uses the next port, and etcd the two after that.",
       .range = "1 to " + std::to_string(kFirstPortMax),
       .standard = "5050"},
      {.name = "hostname",
       .value = "NAME",
       .help = "Name of this machine in the cluster.",
       .standard = "its hostname"},
      {.name = "no-agent", .help = "Run no tasks on this master."},
      {.name = "attributes",
       .value = std::string(kEntries),
       .help = "Attributes of the agent, such as rack:a.",
       .standard = "none"},
      {.name = "resources",
       .value = std::string(kEntries),
       .help = "Resources of the agent.",
       .standard = "the machine's resources"}};
}

Result<accounts::MachineFolder> machine_folder_in(const Flags& flags) {
  const auto given = flags.get("dir");
  if (!given && geteuid() != 0)
    return refuse(std::string(kMachineFolder) +
                  " needs root; use sudo, or name a folder with --dir");
  std::error_code error;
  const auto path = std::filesystem::weakly_canonical(
      std::filesystem::absolute(given.value_or(kMachineFolder), error), error);
  if (error || (given && given->empty()))
    return invalid_value("--dir", given.value_or(""), "a folder");
  return accounts::MachineFolder(path.has_filename() ? path : path.parent_path());
}

Result<accounts::MachineRecord> plan_machine(const Flags& flags,
                                             const std::optional<JoinTarget>& invited) {
  accounts::MachineRecord record{
      .name = flags.get("hostname").value_or(machine_hostname()),
      .is_master = !invited || invited->token.kind == accounts::Token::Kind::Master,
      .store = planned_store(flags, invited),
      .has_units = !flags.has("foreground"),
      .is_first = !invited};
  if (const auto valid = accounts::check_machine_name(record.name); !valid)
    return refuse("--hostname: " + valid.error().message);
  const auto ip = planned_ip(flags, invited, record.is_master);
  TRY(ip);
  const auto port = parse_number("--port", flags.get("port").value_or("5050"), 1, kFirstPortMax);
  TRY(port);
  record.machine = {*ip, static_cast<std::uint16_t>(*port), !flags.has("no-agent")};
  record.masters = invited ? invited->token.masters : std::vector{record.machine.master_address()};
  if (!record.is_master && !record.machine.has_agent)
    return refuse("--no-agent can only be used with a token for a master");
  for (const std::string name : {"attributes", "resources"}) {
    if (flags.has(name) && !record.machine.has_agent)
      return refuse("--" + name + " applies only to a machine that runs an agent");
  }
  if (invited) TRY(invited->contact.check_clock(kMachineClockSecondsMax));
  if (record.has_etcd() && installed_program("etcd").empty())
    return refuse("the masters of this cluster need etcd; install the package etcd-server");
  return record;
}

Result<void> check_same_machine(const Flags& flags, const accounts::MachineFolder& folder,
                                const accounts::MachineRecord& record) {
  const auto differs = [&](const std::string& what) {
    return refuse(folder.path() + " was set up " + what +
                  "; to change that, run `meseta leave` first");
  };
  for (const auto& [name, value] : {std::pair{"hostname", record.name},
                                    {"ip", record.machine.ip},
                                    {"port", std::to_string(record.machine.port)}}) {
    if (flags.get(name).value_or(value) != value &&
        !(name == std::string_view("ip") && record.complete))
      return differs("with --" + std::string(name) + " " + value);
  }
  if (flags.has("ip")) {
    TRY(planned_ip(flags, std::nullopt, record.is_master));
  } else if (record.is_master && !is_own_ip(record.machine.ip)) {
    return refuse(record.machine.ip + " is no longer an address of this machine; add --ip " +
                  planned_ip(flags, std::nullopt, true).value_or("ADDRESS") +
                  ", or another of its addresses");
  }
  if (flags.has("no-agent") && record.machine.has_agent) return differs("with an agent");
  if (flags.has("store") && record.store != accounts::StoreKind::External)
    return differs("without --store");
  if (flags.has("foreground") && record.has_units) return differs("with systemd units");
  return check_same_files(flags, folder);
}

// The version is taken from the first line of `etcd --version`, such as `etcd Version: 3.4.23`.
Result<void> check_installed_etcd(const std::string& cluster_version) {
  std::string line = run_program({{installed_program("etcd"), "--version"}}).value_or("");
  line.resize(std::min(line.find('\n'), line.size()));
  return accounts::check_etcd_versions(line.substr(line.rfind(' ') + 1), cluster_version);
}

std::string listening_ip(const accounts::MachineRecord& record) {
  return record.machine.ip.starts_with("127.") ? record.machine.ip : "0.0.0.0";
}

Result<void> check_free_ports(const accounts::MachineRecord& record) {
  const std::array<const char*, accounts::Machine::kPorts> users{
      record.is_master ? "the master" : nullptr, record.machine.has_agent ? "the agent" : nullptr,
      record.has_etcd() ? "etcd" : nullptr, record.has_etcd() ? "etcd" : nullptr};
  for (int offset = 0; offset < accounts::Machine::kPorts; ++offset) {
    if (users.at(offset) == nullptr) continue;
    const int port = record.machine.port + offset;
    const std::string ip = offset == 2 ? "127.0.0.1" : listening_ip(record);
    int error = try_to_listen(ip, port);
    for (int tries = 1; error == EADDRINUSE && tries < kPortTries; ++tries) {
      std::this_thread::sleep_for(kPortPause);
      error = try_to_listen(ip, port);
    }
    if (error == 0) continue;
    return refuse(std::string(users.at(offset)) + " needs port " + std::to_string(port) + ": " +
                  strerror(error) + "; stop whatever is listening on it, or choose another --port");
  }
  return {};
}

}  // namespace meseta::cli
