// The logs of a service are the output of its tasks, line by line in the order of time.
#pragma once

#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/services/log_choice.hpp"
#include "cli/linux/services/task_lines.hpp"

namespace meseta::cli {

// Each line begins with the id of its task. False if no task has this name. Refused if no agent
// answers.
[[nodiscard]] Result<bool> print_service_logs(MasterQuery& master, const LogSubject& subject,
                                              const LogOptions& options);

}  // namespace meseta::cli
