// Flag sources are the places where a flag can be set. They are, from the highest precedence to the
// lowest:
//
//     --port 5050               the command line
//     MESETA_PORT=5050          the environment
//     MESOS_PORT=5050           the environment, with the name that Mesos uses
//     --config FILE             a file that contains YAML: `port: 5050`
//
// Every source accepts the old Mesos names of flags (mesos_names.hpp). The LIBPROCESS_SSL_...
// variables for TLS are also read. An unknown key in the file is an error, and so is a malformed
// value. An error message begins with FILE:LINE:COLUMN or with the name of the variable.
//
// A client command reads only its connection flags from the environment and the file: --master,
// --request-timeout, --credential and the TLS flags. If these are not set, it uses the current
// login (login_source.hpp).
#pragma once

#include <string>
#include <vector>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Returns true if the subcommand connects to a cluster and is not a daemon.
[[nodiscard]] bool is_client(const CommandLine& line);

// Sets the flags that are not on the command line from the environment, the configuration file and
// the login. `others` lists all subcommands of the program. Clients and daemons can share one file,
// so a client ignores a key that is a flag of another subcommand.
[[nodiscard]] Result<void> add_sources(const CommandLine& line, Flags& flags,
                                       const std::vector<const CommandLine*>& others = {});
// Returns the error that add_sources() has deferred, if any. add_sources() defers errors for
// commands that might not need a connection, so call this before connecting.
[[nodiscard]] Result<void> check_sources(const Flags& flags);

// Returns a warning for each environment variable that looks like a flag, such as MESETA_PROT, but
// matches no flag of `line` or `others`. For a client command, there is a warning only if the name
// is similar to one of the connection flags.
[[nodiscard]] std::vector<std::string> unknown_variables(
    const CommandLine& line, const std::vector<const CommandLine*>& others);

}  // namespace meseta::cli
