// This file detects whether another scheduler already uses the framework name that a state folder
// is about to use. Masters accept any number of frameworks with the same name, so each service
// would otherwise run twice.
#pragma once

#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Returns a message that says how to reach the scheduler that already uses the framework name
// `name`. Returns an empty string if there is no such scheduler, or if the masters cannot be asked.
[[nodiscard]] std::string other_scheduler(const MasterQuery& masters, const std::string& name);

}  // namespace meseta::cli
