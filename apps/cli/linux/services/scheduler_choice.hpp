// The choice of a scheduler is what a command makes of its flags, its environment and its file:
// a namespace, or a state folder. docs/reference/services.md has the rules.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// The line with --namespace, and the flags of a connection and of a state folder.
[[nodiscard]] CommandLine with_scheduler_choice(CommandLine line);

// The namespace for a file that names none. Empty: there is none.
[[nodiscard]] Result<std::string> default_namespace(const Flags& flags);
// The same if a flag, a variable or the login names it.
[[nodiscard]] std::string chosen_namespace(const Flags& flags);
// Empty if the flags have no login, name a folder, or the login has none.
[[nodiscard]] std::string namespace_of_login(const Flags& flags);
// Nothing: the command means a folder. `of_file`: the namespace of its file, or empty.
[[nodiscard]] Result<std::optional<NamespaceClient>> chosen_namespace(const Flags& flags,
                                                                      const std::string& of_file);
// The command line names masters, and nothing names a namespace or a folder.
[[nodiscard]] bool means_whole_cluster(const Flags& flags);

struct SoughtScheduler {
  std::vector<std::string> services;  // They tell the scheduler, if nothing names it.
  std::string of_file;
  bool changes = false;
  bool removes = false;       // It removes services or data, or stops all instances of a service.
  bool may_be_empty = false;  // The command succeeds in a folder that has no services.
  bool lists_all = false;     // A person reads its list, and could take that for all services.
};
// For all commands but `up`.
[[nodiscard]] Result<std::unique_ptr<SchedulerLink>> chosen_scheduler(
    const Flags& flags, const SoughtScheduler& sought);
// The namespaces at --master, and the user's own folder if it has services there.
[[nodiscard]] Result<std::vector<ServicesView>> views_of_cluster(const Flags& flags, Detail detail);

}  // namespace meseta::cli
