// A NamedService is the service that the argument of `meseta logs`, `exec` or `why` refers to.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"
#include "services/status.hpp"

namespace meseta::cli {

struct NamedService {
  // The id of the service's framework, or its name if the master knows no such framework.
  std::string framework;
  // The service's status, or nullopt if no scheduler reports it. The service can then be found only
  // through its tasks.
  std::optional<services::ServiceStatus> status;
  std::vector<std::string> problems;  // The problems that the service's scheduler reports.
  // If there is no status, a hint such as `; did you mean 'web'?` to append to an error. Otherwise
  // it is empty.
  std::string suggestion;
  // The namespace of the service. It is an empty string for a state folder, and nullopt if it is
  // unknown.
  std::optional<std::string> space = {};
};

// Returns the id or name of the framework in which to look for the task that the command's argument
// names. An empty result means any framework.
[[nodiscard]] Result<std::string> framework_of_task(MasterQuery& master, const Flags& flags);

// Returns a message that says that all of `frameworks` run a task with the id `name`, and how to
// select one of them.
[[nodiscard]] std::string several_tasks_text(const MasterQuery& master, const std::string& name,
                                             const std::vector<std::string>& frameworks);

// Finds the service that the command's argument names. If no namespace is given, it looks in the
// state folder's framework, and then in the only namespace that has such a service.
[[nodiscard]] Result<NamedService> find_service(MasterQuery& master, const Flags& flags);
// Fetches the current status of the service that the command's argument names, or returns nullopt
// if the service has been removed. An empty `space` means the state folder.
[[nodiscard]] Result<std::optional<services::ServiceStatus>> current_status(
    const MasterQuery& master, const Flags& flags, const std::string& space);

}  // namespace meseta::cli
