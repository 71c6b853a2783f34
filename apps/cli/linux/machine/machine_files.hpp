// This file creates and removes the keys and settings in a machine's folder, which
// accounts/machine_folder.hpp describes.
//
// An existing file is left unchanged, unless a function says otherwise. Therefore each step can be
// repeated, and an operator can edit master.yaml and agent.yaml.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Result<void> make_machine_folders(const accounts::MachineFolder& folder,
                                                const accounts::MachineRecord& record);
// Creates the files of a cluster's first master: the certificate authorities, the key for secrets,
// and a copy of the --store settings.
[[nodiscard]] Result<void> make_cluster_keys(const Flags& flags,
                                             const accounts::MachineFolder& folder,
                                             const accounts::MachineRecord& record);
[[nodiscard]] Result<void> write_daemon_settings(const Flags& flags,
                                                 const accounts::MachineFolder& folder,
                                                 const accounts::MachineRecord& record,
                                                 const std::string& private_range);
// Replaces each CA certificate that is not valid at the current time. An earlier release could
// create such a certificate if the clock was wrong. `before` is called before each replacement.
// Returns a message for the user, which is empty if nothing was replaced.
[[nodiscard]] Result<std::string> repair_authorities(const accounts::MachineFolder& folder,
                                                     const std::function<void()>& before);
// Returns true if agent.yaml sets its own work folder. This is the case for an agent that already
// ran before the machine joined.
[[nodiscard]] bool has_own_work_folder(const accounts::MachineFolder& folder);
// Fails if --attributes, --resources, --secrets-key or --store differs from what the machine's
// existing files contain.
[[nodiscard]] Result<void> check_same_files(const Flags& flags,
                                            const accounts::MachineFolder& folder);

struct EtcdStart {
  // The initial members, as NAME=URL,... If it is empty, this machine is the only member.
  std::string members;
  // True if etcd may create a new cluster. It is normally false, so that a member that has lost its
  // data does not create a second cluster.
  bool is_new = false;
  bool is_forced = false;  // True if etcd must drop all other members and continue alone.
};
// Returns the content of etcd.yaml.
[[nodiscard]] std::string etcd_settings(const accounts::MachineFolder& folder,
                                        const accounts::MachineRecord& record,
                                        const EtcdStart& start);

// KeptMachineFiles says what remove_machine_files() must not delete.
struct KeptMachineFiles {
  bool master = false;  // If true, the master's folder is renamed instead of deleted.
  // If true, agent.yaml is kept, because the operator may have written it.
  bool agent_settings = false;
};
// Deletes the machine's files, except those that `keeps` selects and the agent's work folder, which
// holds the volumes. Returns the new path of the master's folder, or an empty string if that folder
// was not kept.
std::string remove_machine_files(const accounts::MachineFolder& folder, KeptMachineFiles keeps);

}  // namespace meseta::cli
