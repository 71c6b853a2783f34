// A Notice is all that agents know of the accounts. The leader sends it when a session begins, and
// when it has changed.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"

namespace meseta::accounts {

struct Notice {
  Names masters;  // IP:PORT
  // The logins of the role `metrics`: principal and hash.
  std::vector<std::pair<std::string, std::string>> scrapers;
  Names revoked;                // See Accounts. Their tickets and sessions end.
  bool refuses_copies = false;  // False from a leader before 0.4.0, which takes any new address.
};

[[nodiscard]] Notice notice_of(const Accounts& accounts);
[[nodiscard]] std::string to_text(const Notice& notice);
[[nodiscard]] Result<Notice> read_notice(const std::string& text);

}  // namespace meseta::accounts
