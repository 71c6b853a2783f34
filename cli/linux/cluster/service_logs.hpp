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

// Prints that of the tasks that run, and of the one that has ended last if it has failed or none
// runs. Each line begins with the id of its task. False if no task has this name.
[[nodiscard]] Result<bool> print_service_logs(MasterQuery& master, const ServiceLogs& logs);

}  // namespace meseta::cli
