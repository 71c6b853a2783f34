// The logs of a service are the output of all tasks with its name, line by line.
#pragma once

#include <string>

#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/cluster/task_output.hpp"

namespace meseta::cli {

struct ServiceLogs {
  std::string framework;  // Its id or name.
  std::string service;
  TaskOutput::File file = TaskOutput::File::Stdout;
  bool follow = false;
};

// The query of /why for the newest task with this name. Empty if there is none.
[[nodiscard]] std::string newest_instance_query(MasterQuery& master, const std::string& framework,
                                                const std::string& service);

// Prints that of the tasks that run, and of the one that has ended last if it has failed or none
// runs. Each line begins with the id of its task. False if no task has this name.
[[nodiscard]] Result<bool> print_service_logs(MasterQuery& master, const ServiceLogs& logs);

}  // namespace meseta::cli
