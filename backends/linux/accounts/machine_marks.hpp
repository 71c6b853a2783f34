// Machine marks are what the agent of a machine notes about the machine's identity, for later
// agents and for `meseta leave` and `meseta join`.
//
//     agent/process    the name of the agent's process, which locks the file while it runs
//     agent/copy       exists while the leader takes this machine for a copy of another one
//     agent/own_ip     the address in machine.json, once a link of the machine has had it
//     agent/removed    exists if a leader has said that this machine was removed
//
// A mark that cannot be written only makes the leader's check less strict, so no call fails.
#pragma once

#include <array>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "engine/master/identity_claims.hpp"

namespace meseta::accounts {

inline constexpr std::array kMachineMarks{"agent/process", "agent/copy", "agent/own_ip",
                                          "agent/removed"};

// The name counts while the returned lock is held.
[[nodiscard]] FileLock announce_agent_process(const MachineFolder& folder, const std::string& name);
// Returns the name of the agent's process, or `none` if no agent runs. Returns an empty text if
// only agents of earlier releases have run here.
[[nodiscard]] std::string agent_process(const MachineFolder& folder);

// The refused machine can be the original, if a copy has taken over while it was away.
inline constexpr const char* kAdviceToCopy =
    "if this machine has the data that you want, switch the other machine off; otherwise run "
    "`meseta leave --delete-data` here, and then `meseta join` with a new token and another host "
    "name";

void mark_as_copy(const MachineFolder& folder, bool is_copy);
[[nodiscard]] bool is_marked_as_copy(const MachineFolder& folder);

void mark_as_removed(const MachineFolder& folder, bool is_removed);
[[nodiscard]] bool is_marked_as_removed(const MachineFolder& folder);

// Returns true if the machine has had the address of its record, and has it no longer. That never
// holds behind NAT. If the machine has the address now, this notes it.
[[nodiscard]] bool has_lost_address(const MachineFolder& folder, const MachineRecord& record);

[[nodiscard]] IdentityClaims::Doubt doubt_of(const MachineFolder& folder);

}  // namespace meseta::accounts
