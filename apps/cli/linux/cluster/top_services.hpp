// The table of `meseta top --services` is the services and jobs, ranked by their use of processors
// and then of memory.
#pragma once

#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// master.body() has its JSON afterwards.
[[nodiscard]] Result<std::string> top_services_text(MasterQuery& master);

}  // namespace meseta::cli
