// The logs of a service are the output of its tasks, line by line.
#pragma once

#include <optional>
#include <string>

#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/cluster/task_output.hpp"

namespace meseta::cli {

struct ServiceLogs {
  std::string framework;  // Its id.
  std::string service;
  TaskOutput::File file = TaskOutput::File::Stdout;
  bool follow = false;
  std::optional<std::size_t> tail;  // Lines of each task that there is at the start.
  bool exists = false;              // It is followed also if it has no task yet.
};

// Prints that of the instances that run, and of the one that has ended last if it has failed or
// none runs. Each line begins with the id of its task. False if no task has this name.
[[nodiscard]] Result<bool> print_service_logs(MasterQuery& master, const ServiceLogs& logs);

}  // namespace meseta::cli
