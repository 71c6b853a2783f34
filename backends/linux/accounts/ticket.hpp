// A Ticket proves a client's identity to one agent for a few minutes. The cluster's certificate
// authority (CA) signs the ticket.
//
// With tickets, an agent never sees a person's secret, and cannot reuse a ticket on another agent.
// `meseta init`, which has the CA's key, also signs tickets that are valid for the masters.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/accounts/authority.hpp"

namespace meseta::accounts {

struct Ticket {
  static constexpr std::int64_t kLifetimeSeconds = 300;
  static constexpr const char* kForMasters = "masters";

  std::string principal;
  // The login for which the ticket was issued, in the format of Accounts::login_key().
  std::string login;
  Role role = Role::Viewer;
  // The principals of the frameworks whose tasks the holder may access. Set only for a team.
  Names owners;
  // The server that accepts this ticket: the IP:PORT of an agent, or kForMasters.
  std::string server;
  std::int64_t expires_at = 0;
  // True if all tasks of the holder's team must run in the private network.
  bool private_network = false;

  friend bool operator==(const Ticket&, const Ticket&) = default;
};

// Signs `ticket`, and returns it as the value of an `Authorization` header.
[[nodiscard]] Result<std::string> ticket_header(const Ticket& ticket, const Authority& authority);
// Returns an `Authorization` header value with a new ticket that gives admin rights on the masters.
[[nodiscard]] Result<std::string> authority_header(const Authority& authority, std::int64_t now);

struct TicketReader {
  std::string authority;  // The PEM certificate of the CA that signs tickets.
  std::string server;

  // Verifies and parses a ticket. `bearer` is the part of the `Authorization` header after "Bearer
  // ".
  [[nodiscard]] Result<Ticket> read(std::string_view bearer, std::int64_t now) const;
};

}  // namespace meseta::accounts
