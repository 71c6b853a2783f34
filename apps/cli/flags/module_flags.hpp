// The module flags are --modules and --modules-dir, which load modules into the process.
#pragma once

#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/run/module_arguments.hpp"

namespace meseta::cli {

// Returns `line` with --modules and --modules-dir added. `group` is their heading in the help.
[[nodiscard]] CommandLine with_module_flags(CommandLine line, const std::string& group = {});

// Returns `line` with --authorizer, --modules and --modules-dir added. Use this for subcommands
// that run a master or an agent.
[[nodiscard]] CommandLine with_authorizer_flag(CommandLine line, const std::string& group = {});

// Loads the modules that the flags name into process_modules(), and selects the authorizer that
// --authorizer names. An error message begins with the flag.
[[nodiscard]] Result<void> load_modules(const Flags& flags);

}  // namespace meseta::cli
