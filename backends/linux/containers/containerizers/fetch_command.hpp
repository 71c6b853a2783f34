// fetch_command() builds the command that fetches a task's files into its sandbox before the task's
// program starts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/command.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/io/os/owner.hpp"

namespace meseta {

// Returns the program and arguments that fetch `files`, or an empty list if there are no files. The
// command must run on the host, in the sandbox, as `owner`. `programs` is the folder of
// meseta-fetch, with a trailing slash. If a file is to be cached, this function also creates the
// owner's folder in the fetch cache.
[[nodiscard]] std::vector<std::string> fetch_command(const std::string& programs,
                                                     const std::vector<api::Command::File>& files,
                                                     const SandboxOptions& sandboxes,
                                                     const std::optional<Owner>& owner);

}  // namespace meseta
