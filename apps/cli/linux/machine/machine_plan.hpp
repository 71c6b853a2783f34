// The plan of a machine is what `meseta init` or `join` makes of its flags. Nothing is written
// here.
#pragma once

#include <optional>
#include <vector>

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/linux/accounts/first_contact.hpp"

namespace meseta::cli {

[[nodiscard]] Flag machine_folder_flag();
[[nodiscard]] std::vector<Flag> machine_plan_flags();
[[nodiscard]] Result<accounts::MachineFolder> machine_folder_in(const Flags& flags);

// A cluster to join.
struct Invited {
  accounts::Token token;
  FirstContact contact;
};

// For a new machine. Without `invited` it is the first of its cluster.
[[nodiscard]] Result<accounts::MachineRecord> plan_machine(const Flags& flags,
                                                           const std::optional<Invited>& invited);
// Refuses flags that ask for another machine than the one in the folder.
[[nodiscard]] Result<void> check_same_machine(const Flags& flags,
                                              const accounts::MachineFolder& folder,
                                              const accounts::MachineRecord& record);
[[nodiscard]] Result<void> check_free_ports(const accounts::MachineRecord& record);
// Refuses unless this machine's etcd can join members of that version.
[[nodiscard]] Result<void> check_installed_etcd(const std::string& cluster_version);

// 0.0.0.0, unless the machine is only for itself.
[[nodiscard]] std::string listening_ip(const accounts::MachineRecord& record);

}  // namespace meseta::cli
