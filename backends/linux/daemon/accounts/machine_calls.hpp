// These functions serve the routes under /machines, through which machines join and leave the
// cluster. docs/reference/accounts.md describes the routes.
#pragma once

#include <array>

#include "backends/linux/daemon/accounts/account_call.hpp"

namespace meseta::accounts {

// The files in the folder `master` that the leader sends to a joining master. Files that do not
// exist are skipped.
inline constexpr std::array kSharedMasterFiles{
    "ca.key",          "secrets.key",         "store-ca.pem",          "store-ca.key",
    "given-store.url", "given-store-ca-file", "given-store-cert-file", "given-store-key-file"};

// Returns the JSON body with which a machine identifies itself to the leader. With `place`, the
// body is for /machines/renew and claims that address. If `place` is null, it is for
// /machines/leave.
[[nodiscard]] Result<std::string> machine_claim(const MachineFolder& folder, const Machine* place);

// A function that marks an agent as gone. It calls `done` when it has succeeded or failed.
using MarkGone = std::function<void(const std::string& agent, std::function<void()> done)>;

// Checks that the caller is the machine that it claims to be, and not a copy such as a cloned disk.
// If so, calls `next`, at once or within seconds. Otherwise refuses the call. Every call by which a
// machine changes its own account must pass this check.
void reject_clone(const CallParts& parts, const Call& call, std::function<void()> next);

void list_machines(const CallParts& parts, const Call& call);
void join_machine(const CallParts& parts, const Call& call);
void renew_certificate(const CallParts& parts, const Call& call);
void probe_machine(const CallParts& parts, const Call& call);
// Takes the next step toward making the caller's etcd a voting member: adds it as a learner, or
// promotes the learner. The joining master repeats this call until its etcd is a voter.
void add_member(const CallParts& parts, const Call& call);
void remove_machine(const CallParts& parts, const Call& call, const std::string& name,
                    const MarkGone& mark_gone);

}  // namespace meseta::accounts
