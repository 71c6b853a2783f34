// This file finds a namespace for a command whose flags and environment name none. Its functions
// read the default state folder and query the masters. The rules for the choice are in
// namespace_search.hpp.
#pragma once

#include <optional>
#include <string>

#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/scheduler_choice.hpp"

namespace meseta::cli {

// Returns true if no flag or environment variable names a state folder, and the default state
// folder has neither services nor a scheduler.
[[nodiscard]] bool default_folder_is_unused(const Flags& flags);

// Asks the masters that `meseta up` would use for their namespaces, chooses one, and prints the
// choice to stderr.
[[nodiscard]] Result<NamespaceClient> find_namespace(const Flags& flags,
                                                     const SoughtScheduler& sought);

// Looks for the requested services in a namespace when the default state folder is in use but has
// none of them. Only the folder's own cluster is asked. Returns nullopt if the command should keep
// using the folder. It prints to stderr which namespace it chose, or which namespaces would match.
[[nodiscard]] std::optional<NamespaceClient> find_other_namespace(const Flags& flags,
                                                                  const SoughtScheduler& sought);

void mention_found_namespace(const MasterQuery& master, const std::string& space);

}  // namespace meseta::cli
