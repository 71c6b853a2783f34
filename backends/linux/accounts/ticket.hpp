// A Ticket is a proof of who a client is, for one agent and a few minutes. The authority signs it.
//
// So an agent never sees a person's secret, and cannot use a ticket on another agent. With the key
// of the authority, `meseta init` also signs tickets for the masters.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/accounts/authority.hpp"

namespace meseta::accounts {

struct Ticket {
  static constexpr std::int64_t kSeconds = 300;
  static constexpr const char* kForMasters = "masters";

  std::string principal;
  std::string login;  // See Accounts::login_key().
  Role role = Role::Viewer;
  Names owners;        // For a team: the principals of the frameworks whose tasks it may use.
  std::string server;  // IP:PORT of the agent, or kForMasters.
  std::int64_t ends = 0;
  bool private_network = false;  // See Rights.

  friend bool operator==(const Ticket&, const Ticket&) = default;
};

// The value of the header `Authorization`.
[[nodiscard]] Result<std::string> ticket_header(const Ticket& ticket, const Authority& authority);
// The same, of an admin of the masters.
[[nodiscard]] Result<std::string> authority_header(const Authority& authority, std::int64_t now);

struct TicketReader {
  std::string authority;  // Its certificate.
  std::string server;

  // `bearer`: what the header has after its scheme.
  [[nodiscard]] Result<Ticket> read(std::string_view bearer, std::int64_t now) const;
};

}  // namespace meseta::accounts
