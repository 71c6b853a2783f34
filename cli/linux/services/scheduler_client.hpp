// The scheduler's client is the part of a command that asks the scheduler of services for a change,
// and follows it until it is complete.
#pragma once

#include <string>

#include "backends/linux/services/state_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// The line with --framework and --state-dir. The second one adds --wait, too.
[[nodiscard]] CommandLine with_state_folder(CommandLine line);
[[nodiscard]] CommandLine with_wait(CommandLine line);

[[nodiscard]] Result<std::string> framework_name_in(const Flags& flags);
// Refuses a folder that is in use by a framework of another name than --framework.
[[nodiscard]] Result<StateFolder> state_folder_in(const Flags& flags, bool create = false);
// Whether two lists of addresses have one in common.
[[nodiscard]] bool share_a_master(const std::string& some, const std::string& others);
// If the default folder's services use no address of MESETA_MASTER. That is no error, because a
// cluster has many addresses: aliases, proxies and standby masters.
void warn_of_other_master(const Flags& flags, const StateFolder& folder);
[[nodiscard]] Result<Duration> wait_in(const Flags& flags);

// Prints the answer to the request, and then each change of the services that it is about. Returns
// the exit status: Missed if one of them has failed, or if the time to `wait` is over.
[[nodiscard]] int follow_request(const StateFolder& folder, const std::string& request,
                                 const services::Change& change, Duration wait);

}  // namespace meseta::cli
