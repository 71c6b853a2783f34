#include "cli/linux/machine/welcome.hpp"

#include <unistd.h>

#include <array>
#include <cstdlib>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/etcd_member.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/accounts/logins.hpp"
#include "cli/linux/accounts/token_request.hpp"
#include "cli/linux/machine/machine_start.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

bool has_working_admin(const accounts::MachineFolder& folder) {
  for (const std::string& login : logins_with_authority(folder.read("ca.pem").value_or(""))) {
    auto master = masters_of_login(login);
    if (master && master->get("/accounts")) return true;
  }
  return false;
}

bool has_two_members(const accounts::MachineFolder& folder, const accounts::MachineRecord& record) {
  const auto etcd = accounts::EtcdMember::of(folder, record);
  const auto members = etcd ? etcd->members() : refuse("");
  return members && members->size() == 2;
}

}  // namespace

Result<std::string> log_admin_in(const accounts::MachineFolder& folder,
                                 const accounts::MachineRecord& record) {
  if (has_working_admin(folder)) return "";
  auto master = masters_as_authority(folder, record);
  TRY(master);
  TRY(master->call("/accounts/set", R"({"name": "admin", "role": "admin"})"));
  const TokenRequest request{"account", "admin"};
  const auto token = request.send(*master).and_then(accounts::parse_token);
  TRY(token);
  const auto login = log_in({*token});
  if (!login) {
    return "You are not logged in (" + login.error().message + "). To become admin, run:\n" +
           "    meseta login " + to_text(*token) + "\n";
  }
  std::string text = "You are logged in as " + login_name(*login) + ".\n";
  const char* const caller = std::getenv("SUDO_USER");
  if (geteuid() != 0 || caller == nullptr || std::string_view(caller) == "root") return text;
  const auto also = request.send(*master).and_then([&](const std::string& word) {
    return run_program({.arguments = {own_program(), "login", "-"}, .input = word, .user = caller});
  });
  if (!also)
    complain("warning: " + std::string(caller) + " is not logged in: " + also.error().message);
  return text;
}

namespace {

// Returns a line for each missing program that the private network needs. An agent starts without
// these programs, but parts of the private network then do not work.
std::string missing_programs_text() {
  struct Needed {
    const char* program;
    const char* package;
    const char* purpose;
  };
  constexpr std::array<Needed, 3> kNeeded{
      {{"nft", "nftables", "for Compose files and the private network; then restart the agent"},
       {"wg", "wireguard-tools", "for a private network of several machines"},
       {"conntrack", "conntrack",
        "so that UDP flows in the private network move away from stopped instances"}}};
  std::string text;
  for (const auto& [program, package, purpose] : kNeeded) {
    if (system_program(program).empty())
      text += std::string("The program ") + program + " is missing. Install the package " +
              package + " " + purpose + ".\n";
  }
  return text;
}

}  // namespace

std::string machine_report(const accounts::MachineFolder& folder,
                           const accounts::MachineRecord& record) {
  accounts::Names parts;
  if (record.is_master) parts.push_back("a master at https://" + record.machine.master_address());
  if (record.machine.has_agent) {
    const std::string settings = folder.read("agent/agent.yaml").value_or("");
    parts.emplace_back(settings.find("docker,") == std::string::npos ? "an agent without Docker"
                                                                     : "an agent with Docker");
  }
  std::string text = record.name + " runs " + join_texts(parts, " and ") + ".\n";
  if (record.is_master && record.store == accounts::StoreKind::Folder) {
    text +=
        "etcd was not installed, so the registry is in SQLite, and no other master can join. Tasks "
        "keep running while this master is down.\n";
  }
  if (record.has_etcd() && !record.complete && has_two_members(folder, record))
    text += "With two masters, both stop working if either one fails. Add a third.\n";
  if (record.machine.has_agent && geteuid() != 0)
    text +=
        "The agent is not running as root, so tasks without an image run as your user and can read "
        "the keys.\n";
  if (record.machine.has_agent && geteuid() == 0) text += missing_programs_text();
  return text;
}

void add_master_to_logins(const accounts::MachineFolder& folder,
                          const accounts::MachineRecord& record) {
  for (const std::string& login : logins_with_authority(folder.read("ca.pem").value_or("")))
    static_cast<void>(add_master(login, record.machine.master_address()));
}

std::string moved_master_report(const accounts::MachineFolder& folder,
                                const accounts::MachineRecord& record) {
  const auto known = folder.read("master/accounts.json").and_then(accounts::read_accounts_copy);
  if (known && known->masters().size() > 1) return "";
  const std::string flag = " --master " + record.machine.master_address();
  return "There is no other master to announce the new address. Run `meseta join" + flag +
         "` on each other machine, and `meseta login" + flag + "` for each other login.\n";
}

Result<std::string> next_commands(const accounts::MachineFolder& folder,
                                  const accounts::MachineRecord& record) {
  auto master = masters_as_authority(folder, record);
  TRY(master);
  std::string text;
  const auto add_line = [&](const std::string& role) {
    return TokenRequest{"role", role}.send(*master).transform(
        [&](const std::string& token) { text += "    meseta join " + token + "\n"; });
  };
  text += "\nTo add agents, run this on each machine within a day:\n";
  TRY(add_line("agent"));
  if (record.store != accounts::StoreKind::Folder) {
    text += "For three masters, run one of these on each of two machines instead:\n";
    TRY(add_line("master"));
    TRY(add_line("master"));
  }
  return text +
         "To let a person or a CI job deploy:\n    meseta account add NAME --deploy NAMESPACE\n" +
         "Keep a copy of " + folder.file("master/secrets.key") + ": backups need it.\n";
}

}  // namespace meseta::cli
