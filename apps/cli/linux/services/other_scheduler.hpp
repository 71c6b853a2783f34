// Another scheduler is one that has the name which a state folder is about to take. Masters accept
// any number of frameworks with one name, so each service would run twice.
#pragma once

#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// A text that says how to reach it. Empty: there is none, or no master says so.
[[nodiscard]] std::string other_scheduler(const MasterQuery& masters, const std::string& name);

}  // namespace meseta::cli
