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

// Returns the body of a machine's call to /machines/renew, with which it claims this place, or to
// /machines/leave if `place` is null.
[[nodiscard]] Result<std::string> machine_claim(const MachineFolder& folder, const Machine* place);

// Calls `done` when the agent is marked gone, or cannot be.
using MarkGone = std::function<void(const std::string& agent, std::function<void()> done)>;

// Calls `next`, now or within seconds, unless the caller is a copy of the machine that it claims to
// be. Every call by which a machine changes its own account passes through this.
void unless_copy(const CallParts& parts, const Call& call, std::function<void()> next);

void list_machines(const CallParts& parts, const Call& call);
void join_machine(const CallParts& parts, const Call& call);
void renew_certificate(const CallParts& parts, const Call& call);
void reach_machine(const CallParts& parts, const Call& call);
// The next step by which the caller's etcd becomes a voter.
void add_member(const CallParts& parts, const Call& call);
void remove_machine(const CallParts& parts, const Call& call, const std::string& name,
                    const MarkGone& mark_gone);

}  // namespace meseta::accounts
