// This file prints the logs of a service, which are the output lines of all its tasks merged in
// time order.
#pragma once

#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/services/log_choice.hpp"
#include "cli/linux/services/task_lines.hpp"

namespace meseta::cli {

// Prints the output of the service's tasks, with the task id at the start of each line. Returns
// false if no task belongs to this service, and an error if no agent answers.
[[nodiscard]] Result<bool> print_service_logs(MasterQuery& master, const LogSubject& subject,
                                              const LogOptions& options);

}  // namespace meseta::cli
