// Account entries are the accounts as the registry stores them, in JSON.
//
//     accounts               the format, the revision, the tokens, and the latest revoked logins
//                            and removed machines
//     accounts/PRINCIPAL     one account, so that a change writes little in a large cluster
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/io/store/registry_store.hpp"

namespace meseta::accounts {

[[nodiscard]] bool is_account_entry(std::string_view name);
// Without such entries there are no accounts, and the revision is 0.
[[nodiscard]] Result<Accounts> accounts_in(const RegistryEntries& entries);
// Empty if only the revision differs.
[[nodiscard]] std::vector<EntryChange> entry_changes(const Accounts& before, const Accounts& after);

// All entries as one text.
[[nodiscard]] std::string accounts_copy(const Accounts& accounts);
[[nodiscard]] Result<Accounts> read_accounts_copy(const std::string& text);

// As keys of an open object.
void write_machine(const Machine& machine, JsonWriter& json);
[[nodiscard]] Result<Machine> machine_in(Json object);

}  // namespace meseta::accounts
