// Flag sources: where flags can be set besides the command line.
//
//     --port 5050               takes precedence over
//     MESETA_PORT=5050          in the environment, this over
//     MESOS_PORT=5050           the name that Mesos uses, and this over
//     --config FILE             which contains YAML: `port: 5050`
//
// Old names of Mesos are known everywhere (mesos_names.hpp), and so are the LIBPROCESS_SSL_...
// variables for TLS. An unknown key in the file is an error, and so is a value of the wrong form.
// Errors begin with FILE:LINE:COLUMN, or with the variable.
//
// A client command takes only its connection from there: --master, --request-timeout,
// --credential and the TLS flags. Without them it uses the login (login_source.hpp).
#pragma once

#include <string>
#include <vector>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Whether it is a command that connects to a cluster, and no daemon.
[[nodiscard]] bool is_client(const CommandLine& line);

// Sets the flags that the command line did not. `others` are all command lines of the program: one
// file can be for clients and daemons, so a client passes over flags that only others have.
[[nodiscard]] Result<void> add_sources(const CommandLine& line, Flags& flags,
                                       const std::vector<const CommandLine*>& others = {});
// Before a connection: the error that add_sources() has put off, as the command might need none.
[[nodiscard]] Result<void> check_sources(const Flags& flags);

// A warning about each variable that no flag of these command lines can be meant by. A client warns
// only if a flag of its connection is similar.
[[nodiscard]] std::vector<std::string> unknown_variables(
    const CommandLine& line, const std::vector<const CommandLine*>& others);

}  // namespace meseta::cli
