// This file creates, lists and removes the user's logins. A login is a folder with the secret and
// the master addresses for one cluster. cli/flags/login_source.hpp describes the files in that
// folder.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/token.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Returns the folders of all stored logins, in sorted order.
[[nodiscard]] std::vector<std::string> stored_logins();
[[nodiscard]] std::vector<std::string> logins_with_authority(const std::string& certificate);
[[nodiscard]] std::string login_name(const std::string& login);
[[nodiscard]] Result<MasterQuery> masters_of_login(const std::string& login);

struct NewLogin {
  accounts::Token token;
  // True if the user gave the master's address with --master. The login then stores this address
  // and keeps it first in its list of masters.
  bool keeps_address = false;
  // The default namespace of the login. If empty, the account's first namespace is used.
  std::string space;
};
// Generates a secret, exchanges the token for a login with that secret, and makes the new login the
// current one. Returns the folder of the login.
[[nodiscard]] Result<std::string> log_in(const NewLogin& asked);

// Puts `address` first in the login's list of masters. The list is replaced when a master next
// reports the addresses of all masters.
[[nodiscard]] Result<void> add_master(const std::string& login, const std::string& address);
[[nodiscard]] Result<void> switch_login(const std::string& login);
void forget_login(const std::string& login);

[[nodiscard]] std::string credential_text(const std::string& principal, const std::string& secret);

}  // namespace meseta::cli
