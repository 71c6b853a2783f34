// A NamedService is the service that the argument of `meseta logs`, `exec` or `why` refers to.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"
#include "services/status.hpp"

namespace meseta::cli {

struct NamedService {
  std::string framework;  // Its id. A name, if the master knows no such framework.
  std::optional<services::ServiceStatus> status;  // Nothing: only tasks can tell of it.
  std::vector<std::string> problems;              // Of its scheduler.
  std::string suggestion;  // If there is no status: `; did you mean 'web'?`, or empty.
  std::optional<std::string> space = {};  // Of its scheduler; empty for a folder. Nothing: unknown.
};

// The id or name of the framework among whose tasks the argument is sought. Empty: any.
[[nodiscard]] Result<std::string> framework_of_task(MasterQuery& master, const Flags& flags);

// Says that these frameworks all run a task with this id, and how to choose one.
[[nodiscard]] std::string several_tasks_text(const MasterQuery& master, const std::string& name,
                                             const std::vector<std::string>& frameworks);

// Without a namespace: in the framework of a folder, or else in the only namespace that has it.
[[nodiscard]] Result<NamedService> find_service(MasterQuery& master, const Flags& flags);
// Its status as it is now. Nothing: it is gone.
[[nodiscard]] Result<std::optional<services::ServiceStatus>> present_status(
    const MasterQuery& master, const Flags& flags, const std::string& space);

}  // namespace meseta::cli
