// This file builds the table for `meseta top --services`, which ranks services and jobs by CPU
// usage and then by memory usage.
#pragma once

#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Fetches the usage of all services and returns it as a table. Afterwards, master.body() holds the
// JSON from which the table was made.
[[nodiscard]] Result<std::string> top_services_text(MasterQuery& master);

}  // namespace meseta::cli
