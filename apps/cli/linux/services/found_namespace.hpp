// A command can use a namespace although nothing names it. These functions read the default folder
// and ask the masters; namespace_search.hpp has the decision.
#pragma once

#include <optional>
#include <string>

#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/scheduler_choice.hpp"

namespace meseta::cli {

// No flag or variable names a folder, and the default one has neither services nor a scheduler.
[[nodiscard]] bool default_folder_is_unused(const Flags& flags);

// Asks the masters that `meseta up` would use, and says on stderr which namespace it takes.
[[nodiscard]] Result<NamespaceClient> find_namespace(const Flags& flags,
                                                     const SoughtScheduler& sought);

// For a default folder that is in use, but has none of the sought services. Nothing: the command
// stays with the folder. Only the folder's own cluster is asked. On stderr it says which namespace
// it takes, or which others there are.
[[nodiscard]] std::optional<NamespaceClient> find_other_namespace(const Flags& flags,
                                                                  const SoughtScheduler& sought);

void mention_found_namespace(const MasterQuery& master, const std::string& space);

}  // namespace meseta::cli
