// Module flags: --modules and --modules-dir, which load modules into the process.
#pragma once

#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/run/module_arguments.hpp"

namespace meseta::cli {

// The line with both flags added, under this heading in help.
[[nodiscard]] CommandLine with_module_flags(CommandLine line, const std::string& group = {});

// The same with --authorizer, for commands that have a master or an agent.
[[nodiscard]] CommandLine with_authorizer_flag(CommandLine line, const std::string& group = {});

// Loads what the flags name into process_modules(), and selects its authorizer. Errors begin with
// the flag.
[[nodiscard]] Result<void> load_modules(const Flags& flags);

}  // namespace meseta::cli
