// Machine calls are the routes below /machines, by which machines come and go.
// docs/reference/accounts.md describes them.
#pragma once

#include <array>

#include "backends/linux/daemon/accounts/account_call.hpp"

namespace meseta::accounts {

// What a master that joins gets of the folder `master`, as far as it exists.
inline constexpr std::array kSharedMasterFiles{
    "ca.key",          "secrets.key",         "store-ca.pem",          "store-ca.key",
    "given-store.url", "given-store-ca-file", "given-store-cert-file", "given-store-key-file"};

// Calls `done` when the agent is marked gone, or cannot be.
using MarkGone = std::function<void(const std::string& agent, std::function<void()> done)>;

void list_machines(const CallParts& parts, const Call& call);
void join_machine(const CallParts& parts, const Call& call);
void renew_certificate(const CallParts& parts, const Call& call);
void reach_machine(const CallParts& parts, const Call& call);
// The next step by which the caller's etcd becomes a voter.
void add_member(const CallParts& parts, const Call& call);
void remove_machine(const CallParts& parts, const Call& call, const std::string& name,
                    const MarkGone& mark_gone);

}  // namespace meseta::accounts
