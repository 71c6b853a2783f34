// A Notice holds all the information about accounts that an agent receives. The leader sends the
// notice when an agent's session begins, and whenever the notice changes.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"

namespace meseta::accounts {

struct Notice {
  Names masters;  // The addresses of the masters, as IP:PORT.
  // The principal and the secret's hash for each login of an account with the role `metrics`.
  std::vector<std::pair<std::string, std::string>> scrapers;
  // The recently revoked logins, from Accounts::revoked. The agent rejects their tickets and ends
  // their sessions.
  Names revoked;
  // True if the leader detects and refuses copies of a machine. False if the leader is older than
  // 0.4.0, and accepts any new address for a machine.
  bool refuses_copies = false;
};

[[nodiscard]] Notice notice_of(const Accounts& accounts);
[[nodiscard]] std::string to_text(const Notice& notice);
[[nodiscard]] Result<Notice> read_notice(const std::string& text);

}  // namespace meseta::accounts
