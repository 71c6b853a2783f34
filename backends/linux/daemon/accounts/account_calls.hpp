// These functions serve the routes under /accounts, which docs/reference/accounts.md describes.
#pragma once

#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/daemon/accounts/account_call.hpp"

namespace meseta::accounts {

void list_accounts(const CallParts& parts, const Call& call);
void copy_accounts(const CallParts& parts, const Call& call);
void set_account(const CallParts& parts, const Call& call);
void limit_account(const CallParts& parts, const Call& call);
void remove_account(const CallParts& parts, const Call& call);
void make_token(const CallParts& parts, const Call& call);
void revoke(const CallParts& parts, const Call& call);
void log_in(const CallParts& parts, const Call& call);
void show_self(const CallParts& parts, const Call& call);
void log_out(const CallParts& parts, const Call& call);
void make_ticket(const CallParts& parts, const Call& call);

// Issues a short-lived ticket with which the client that sent `request` can call the agent at the
// address `agent` (IP:PORT). Returns the ticket as the value of an Authorization header.
[[nodiscard]] Result<std::string> ticket_for(const CallParts& parts, const HttpRequest& request,
                                             const std::string& agent);

}  // namespace meseta::accounts
