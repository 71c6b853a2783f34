#include "backends/linux/accounts/account_entries.hpp"

#include <arpa/inet.h>

#include "backends/linux/accounts/teams.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::accounts {

namespace {

constexpr std::int64_t kAccountsFormat = 1;
constexpr std::string_view kHeadEntry = "accounts";
constexpr std::string_view kAccountEntries = "accounts/";
constexpr auto kOneLine = JsonWriter::Shape::Flat;

std::string head_entry(const Accounts& accounts) {
  std::string text;
  JsonWriter json(text);
  json.open_object(kOneLine);
  json.key("format").fixed(kAccountsFormat, 0);
  json.key("revision").fixed(accounts.revision, 0);
  json.key("tokens").open_array(kOneLine);
  for (const Invitation& one : accounts.invitations) {
    json.open_object(kOneLine);
    json.key("hash").text(one.hash);
    json.key("role").text(name_of(one.role));
    json.key("account").text(one.account);
    json.key("ends").fixed(one.expires_at, 0);
    json.key("uses").number(one.uses_left);
    json.close();
  }
  json.close();
  write_names("revoked", accounts.revoked, json);
  if (!accounts.removed.empty()) write_names("removed", accounts.removed, json);
  json.close();
  return text;
}

std::string account_entry(const Account& account) {
  std::string text;
  JsonWriter json(text);
  json.open_object(kOneLine);
  write_rights(account.rights, json);
  if (!account.limit.empty()) json.key("limit").text(limit_text(account.limit));
  if (is_machine(account.rights.role)) write_machine(account.machine, json);
  json.key("logins").open_array(kOneLine);
  for (const Login& login : account.logins) {
    json.open_object(kOneLine);
    json.key("hash").text(login.hash);
    json.key("from").text(login.origin);
    json.key("token").text(login.token_id);
    json.key("since").fixed(login.since, 0);
    json.close();
  }
  json.close();
  json.close();
  return text;
}

Result<void> read_head_entry(Json head, Accounts& to) {
  if (integer_in(head, "format") != kAccountsFormat)
    return refuse("it is damaged, or was written by a later release");
  to.revision = integer_in(head, "revision").value_or(0);
  to.revoked = texts_in(head, "revoked");
  to.removed = texts_in(head, "removed");
  for (const Json one : list_in(head, "tokens")) {
    const auto role = role_named(text_in(one, "role"));
    if (!role) return refuse("a token has an unknown role");
    to.invitations.push_back({text_in(one, "hash"), *role, text_in(one, "account"),
                              integer_in(one, "ends").value_or(0),
                              static_cast<std::uint32_t>(integer_in(one, "uses").value_or(0))});
  }
  return {};
}

Result<void> read_account_entry(const std::string& principal, Json entry, Accounts& to) {
  auto rights = rights_in(entry);
  TRY(rights);
  Account account{principal, *std::move(rights)};
  if (is_machine(account.rights.role) != principal.starts_with(kMachinePrefix))
    return refuse("its role does not match its name");
  if (is_machine(account.rights.role)) {
    auto machine = machine_in(entry);
    TRY(machine);
    account.machine = *std::move(machine);
  }
  TRY(read_limit(entry, account));
  for (const Json one : list_in(entry, "logins")) {
    account.logins.push_back({text_in(one, "hash"), text_in(one, "from"), text_in(one, "token"),
                              integer_in(one, "since").value_or(0)});
  }
  to.all[principal] = std::make_shared<const Account>(std::move(account));
  return {};
}

}  // namespace

void write_machine(const Machine& machine, JsonWriter& json) {
  json.key("ip").text(machine.ip);
  json.key("port").number(machine.port);
  json.key("has_agent").boolean(machine.has_agent);
  json.key("agent_id").text(machine.agent_id);
}

Result<Machine> machine_in(Json object) {
  const std::string ip = text_in(object, "ip");
  in_addr address{};
  if (inet_pton(AF_INET, ip.c_str(), &address) != 1 || address.s_addr == 0 ||
      ip.find('\0') != std::string::npos) {
    return refuse("ip: expected an IPv4 address at which other machines can reach this machine");
  }
  const std::int64_t port = integer_in(object, "port").value_or(0);
  if (port < 1 || port > UINT16_MAX + 1 - Machine::kPorts)
    return refuse("port: expected 1 to 65532");
  return Machine{ip, static_cast<std::uint16_t>(port), is_set(object, "has_agent"),
                 text_in(object, "agent_id")};
}

bool is_account_entry(std::string_view name) {
  return name == "accounts" || name.starts_with("accounts/");
}

Result<Accounts> accounts_in(const RegistryEntries& entries) {
  Accounts accounts;
  simdjson::dom::parser parser;
  for (const auto& [name, text] : entries) {
    if (name != kHeadEntry && !name.starts_with(kAccountEntries)) continue;
    Json entry;
    Result<void> read = refuse("it is not valid JSON");
    if (parser.parse(text).get(entry) == simdjson::SUCCESS) {
      read = name == kHeadEntry
                 ? read_head_entry(entry, accounts)
                 : read_account_entry(name.substr(kAccountEntries.size()), entry, accounts);
    }
    if (!read) return refuse("the entry " + name + ": " + read.error().message);
  }
  std::erase_if(accounts.invitations, [&](const Invitation& one) {
    return !is_machine(one.role) && accounts.find(one.account) == nullptr;
  });
  return accounts;
}

std::vector<EntryChange> entry_changes(const Accounts& before, const Accounts& after) {
  std::vector<EntryChange> changes;
  for (const auto& [principal, account] : after.all) {
    const Account* const known = before.find(principal);
    if (known == account.get() || (known != nullptr && *known == *account)) continue;
    changes.push_back({std::string(kAccountEntries) + principal, account_entry(*account)});
  }
  for (const auto& [principal, account] : before.all) {
    if (after.find(principal) == nullptr)
      changes.push_back({std::string(kAccountEntries) + principal});
  }
  if (!changes.empty() || before.invitations != after.invitations)
    changes.push_back({std::string(kHeadEntry), head_entry(after)});
  return changes;
}

std::string accounts_copy(const Accounts& accounts) {
  RegistryEntries entries{{std::string(kHeadEntry), head_entry(accounts)}};
  for (const auto& [principal, account] : accounts.all)
    entries[std::string(kAccountEntries) + principal] = account_entry(*account);
  return json_object(entries) + "\n";
}

Result<Accounts> read_accounts_copy(const std::string& text) {
  simdjson::dom::parser parser;
  Json copy;
  if (parser.parse(text).get(copy) != simdjson::SUCCESS || !json_at(copy, kHeadEntry))
    return refuse("it does not contain a copy of the accounts");
  RegistryEntries entries;
  for (const auto& [name, entry] : members_in(copy, "")) entries[name] = value_text(entry);
  return accounts_in(entries);
}

}  // namespace meseta::accounts
