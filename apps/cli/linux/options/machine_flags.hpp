// This file expands --machine-dir into the flags that it implies: the address, certificates, store
// and authentication of a daemon that `meseta init` or `meseta join` has set up.
#pragma once

#include <map>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

using FlagValues = std::map<std::string, std::string>;

[[nodiscard]] Flag machine_dir_flag();

// Returns the values of --store and the related TLS flags for this machine. The result is empty if
// the registry is in SQLite.
[[nodiscard]] FlagValues store_values(const accounts::MachineFolder& folder,
                                      const accounts::MachineRecord& record);

// Returns `flags` with the flags that --machine-dir implies added. Fails if the user gave a flag
// that would override an implied flag. For a master, it first renews the certificates, because the
// machine may have been off for months.
[[nodiscard]] Result<Flags> with_machine_flags(Flags flags, accounts::Server server);

// If the master runs with --machine-dir, makes the cluster's accounts decide authorization. It must
// be called after all other options have been read.
void authorize_by_accounts(DaemonOptions& options);

}  // namespace meseta::cli
