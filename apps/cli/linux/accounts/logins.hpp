// Logins are the clusters to which this user has a secret. cli/flags/login_source.hpp has their
// files.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/token.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Their folders, sorted.
[[nodiscard]] std::vector<std::string> stored_logins();
[[nodiscard]] std::vector<std::string> logins_with_authority(const std::string& certificate);
[[nodiscard]] std::string login_name(const std::string& login);
[[nodiscard]] Result<MasterQuery> masters_of_login(const std::string& login);

struct NewLogin {
  accounts::Token token;
  bool keeps_address = false;  // The user has named it.
  std::string space;           // Empty: the first of the account.
};
// Makes a secret, redeems the token for it, and takes the login into use. Returns its folder.
[[nodiscard]] Result<std::string> log_in(const NewLogin& asked);

// It is tried first, until a master names all.
[[nodiscard]] Result<void> add_master(const std::string& login, const std::string& address);
[[nodiscard]] Result<void> switch_login(const std::string& login);
void forget_login(const std::string& login);

[[nodiscard]] std::string credential_text(const std::string& principal, const std::string& secret);

}  // namespace meseta::cli
