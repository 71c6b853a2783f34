// Machine marks are small files in which a machine's agent records facts about the machine's
// identity. Later agent processes, `meseta leave` and `meseta join` read them.
//
//     agent/process    holds the name of the agent process, which locks the file while it runs
//     agent/copy       exists while the leader considers this machine a copy of another machine
//     agent/own_ip     holds the address from machine.json, once a network interface has had it
//     agent/removed    exists if a leader has reported that this machine was removed
//
// Write errors are ignored, because a missing mark only makes the leader's check for copies less
// strict.
#pragma once

#include <array>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "engine/master/identity_claims.hpp"

namespace meseta::accounts {

inline constexpr std::array kMachineMarks{"agent/process", "agent/copy", "agent/own_ip",
                                          "agent/removed"};

// Records `name` as the name of the running agent process. agent_process() returns that name for as
// long as the returned lock is held.
[[nodiscard]] FileLock announce_agent_process(const MachineFolder& folder, const std::string& name);
// Returns the name of the running agent process, or "none" if no agent runs. Returns an empty
// string if the mark does not exist, because only agents of earlier releases have run here.
[[nodiscard]] std::string agent_process(const MachineFolder& folder);

// The advice for a machine that the leader refuses as a copy of another machine. It covers both
// cases, because the refused machine can be the original, if a copy took over while the original
// was offline.
inline constexpr const char* kAdviceToCopy =
    "if this machine has the data that you want, switch the other machine off; otherwise run "
    "`meseta leave --delete-data` here, and then `meseta join` with a new token and another host "
    "name";

void mark_as_copy(const MachineFolder& folder, bool is_copy);
[[nodiscard]] bool is_marked_as_copy(const MachineFolder& folder);

void mark_as_removed(const MachineFolder& folder, bool is_removed);
[[nodiscard]] bool is_marked_as_removed(const MachineFolder& folder);

// Returns true if the machine once had the IP address in `record`, but does not have it at present.
// Behind NAT this is never true. If the machine has the address, this records that fact in a mark
// for later calls.
[[nodiscard]] bool has_lost_address(const MachineFolder& folder, const MachineRecord& record);

[[nodiscard]] IdentityClaims::Doubt doubt_of(const MachineFolder& folder);

}  // namespace meseta::accounts
