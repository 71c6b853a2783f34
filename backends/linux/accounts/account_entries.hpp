// This file converts the accounts to and from the JSON entries in which the registry stores them:
//
//     accounts               the format version, the revision, the tokens, and the most recently
//                            revoked logins and removed machines
//     accounts/PRINCIPAL     one entry per account, so that a change writes little data even in a
//                            large cluster
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/io/store/registry_store.hpp"

namespace meseta::accounts {

[[nodiscard]] bool is_account_entry(std::string_view name);
// Reads the accounts from the registry's entries. If there are no account entries, the result has
// no accounts and revision 0.
[[nodiscard]] Result<Accounts> accounts_in(const RegistryEntries& entries);
// Returns the registry changes that turn `before` into `after`. The list is empty if only the
// revision differs.
[[nodiscard]] std::vector<EntryChange> entry_changes(const Accounts& before, const Accounts& after);

// Returns all registry entries of the accounts as one JSON document, which read_accounts_copy()
// parses.
[[nodiscard]] std::string accounts_copy(const Accounts& accounts);
[[nodiscard]] Result<Accounts> read_accounts_copy(const std::string& text);

// Writes the fields of `machine` into the JSON object that is currently open in `json`.
void write_machine(const Machine& machine, JsonWriter& json);
[[nodiscard]] Result<Machine> machine_in(Json object);

}  // namespace meseta::accounts
