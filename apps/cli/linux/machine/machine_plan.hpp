// This file turns the flags of `meseta init` or `meseta join` into the planned configuration of a
// machine, and checks that plan. It writes no files.
#pragma once

#include <optional>
#include <vector>

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/linux/accounts/first_contact.hpp"

namespace meseta::cli {

[[nodiscard]] Flag machine_folder_flag();
[[nodiscard]] std::vector<Flag> machine_plan_flags();
[[nodiscard]] Result<accounts::MachineFolder> machine_folder_in(const Flags& flags);

// The cluster that a machine joins: the join token, and what a master of that cluster has reported.
struct JoinTarget {
  accounts::Token token;
  FirstContact contact;
};

// Returns the record for a new machine. If `invited` is nullopt, the machine is the first machine
// of a new cluster.
[[nodiscard]] Result<accounts::MachineRecord> plan_machine(
    const Flags& flags, const std::optional<JoinTarget>& invited);
// Fails if the flags conflict with the settings with which the machine in `folder` was set up.
[[nodiscard]] Result<void> check_same_machine(const Flags& flags,
                                              const accounts::MachineFolder& folder,
                                              const accounts::MachineRecord& record);
[[nodiscard]] Result<void> check_free_ports(const accounts::MachineRecord& record);
// Fails unless the etcd installed on this machine can join a cluster whose members run
// `cluster_version`.
[[nodiscard]] Result<void> check_installed_etcd(const std::string& cluster_version);

// Returns the IP address to listen on. This is 0.0.0.0, unless the machine was set up with a
// loopback address, which is then returned.
[[nodiscard]] std::string listening_ip(const accounts::MachineRecord& record);

}  // namespace meseta::cli
