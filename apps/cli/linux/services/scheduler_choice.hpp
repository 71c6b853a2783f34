// This file decides from a command's flags, environment and services file whether the command works
// on a namespace or on a state folder. docs/reference/services.md has the rules.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// Returns `line` with --namespace, the connection flags and the state folder flags added.
[[nodiscard]] CommandLine with_scheduler_choice(CommandLine line);

// Returns the namespace to use for a services file that names none, or an empty string if there is
// no default namespace.
[[nodiscard]] Result<std::string> default_namespace(const Flags& flags);
// Returns the namespace that --namespace, MESETA_NAMESPACE or the login names, or an empty string
// if none of them does.
[[nodiscard]] std::string chosen_namespace(const Flags& flags);
// Returns the default namespace of the login in use. Returns an empty string if there is no login,
// if the login has no namespace, or if the flags name a state folder.
[[nodiscard]] std::string namespace_of_login(const Flags& flags);
// Returns a client for the namespace that the command works on, or nullopt if the command works on
// a state folder. `of_file` is the namespace that the services file names, or empty.
[[nodiscard]] Result<std::optional<NamespaceClient>> chosen_namespace(const Flags& flags,
                                                                      const std::string& of_file);
// Returns true if the command line or the login selects a cluster, and nothing names a namespace or
// a state folder.
[[nodiscard]] bool means_whole_cluster(const Flags& flags);

struct SoughtScheduler {
  // The services that the command names. They are used to find the scheduler if no namespace or
  // state folder is given.
  std::vector<std::string> services;
  std::string file_namespace;
  bool changes = false;
  // True if the command removes services or data, or stops all instances of a service.
  bool removes = false;
  // True if the command succeeds on a state folder that has no services.
  bool may_be_empty = false;
  // True if the command prints a list for a person, who might assume that it shows all services in
  // the cluster.
  bool lists_all = false;
};
// Returns a link to the scheduler that the command works on. All commands except `meseta up` use
// this function.
[[nodiscard]] Result<std::unique_ptr<SchedulerLink>> chosen_scheduler(
    const Flags& flags, const SoughtScheduler& sought);
// Returns the views of all visible namespaces in the cluster, and of the user's state folder if
// that has services in the same cluster.
[[nodiscard]] Result<std::vector<ServicesView>> views_of_cluster(const Flags& flags, Detail detail);

}  // namespace meseta::cli
