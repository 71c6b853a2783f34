// Machine files are the keys and settings in the folder of a machine (accounts/machine_folder.hpp).
//
// A file that exists stays as it is, unless a function says otherwise. So each step can be
// repeated, and an operator can edit master.yaml and agent.yaml.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Result<void> make_machine_folders(const accounts::MachineFolder& folder,
                                                const accounts::MachineRecord& record);
// Of the first master: the authorities, the key for secrets, and what --store names.
[[nodiscard]] Result<void> make_cluster_keys(const Flags& flags,
                                             const accounts::MachineFolder& folder,
                                             const accounts::MachineRecord& record);
[[nodiscard]] Result<void> write_daemon_settings(const Flags& flags,
                                                 const accounts::MachineFolder& folder,
                                                 const accounts::MachineRecord& record,
                                                 const std::string& private_range);
// Replaces the certificate of each authority that is not valid now, as an earlier release has made
// it with a wrong clock. Calls `before` first if there is such a one. Returns a text for the user.
[[nodiscard]] Result<std::string> repair_authorities(const accounts::MachineFolder& folder,
                                                     const std::function<void()>& before);
// Whether agent.yaml names one, as that of an agent does that has run before it joined.
[[nodiscard]] bool has_own_work_folder(const accounts::MachineFolder& folder);
// Refuses flags that differ from the files.
[[nodiscard]] Result<void> check_same_files(const Flags& flags,
                                            const accounts::MachineFolder& folder);

struct EtcdStart {
  std::string members;     // NAME=URL,...; empty: only this one.
  bool is_new = false;     // Else a member that has lost its data does not found another cluster.
  bool is_forced = false;  // It forgets all other members.
};
// The text of etcd.yaml.
[[nodiscard]] std::string etcd_settings(const accounts::MachineFolder& folder,
                                        const accounts::MachineRecord& record,
                                        const EtcdStart& start);

// KeptMachineFiles says what remove_machine_files() must not delete.
struct KeptMachineFiles {
  bool master = false;          // The master's folder is renamed instead.
  bool agent_settings = false;  // agent.yaml stays, as the operator may have written it.
};
// Removes all but `keeps` and the agent's work, which has the volumes. Returns the new name of the
// master's folder if that is kept.
std::string remove_machine_files(const accounts::MachineFolder& folder, KeptMachineFiles keeps);

}  // namespace meseta::cli
