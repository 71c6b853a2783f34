// The command that brings a task's files into its sandbox, before its program runs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/command.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/io/os/owner.hpp"

namespace meseta {

// Program and arguments, to be run in the sandbox on the host as `owner`; empty: there are no
// files. `programs`: the folder of meseta-fetch, with a slash. Makes the owner's folder in the
// cache.
[[nodiscard]] std::vector<std::string> fetch_command(const std::string& programs,
                                                     const std::vector<api::Command::File>& files,
                                                     const SandboxOptions& sandboxes,
                                                     const std::optional<Owner>& owner);

}  // namespace meseta
