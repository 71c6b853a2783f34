// This file formats measured resource usage as table cells. A value that was not measured is shown
// as `-`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Fetches the measured usage of services from the master. `query` holds the query parameters for
// kUseRoute. Afterwards, master.body() holds the JSON response.
[[nodiscard]] Result<std::vector<ServiceUse>> ask_for_use(MasterQuery& master,
                                                          const std::string& query);

// add_use_headings() appends the headings of the usage columns to a row, and add_use_cells()
// appends the matching cells.
void add_use_headings(std::vector<std::string>& row);
void add_use_cells(const std::optional<UseFigures>& figures, std::vector<std::string>& row);
// Formats how full a volume is, such as `820MB/1GB 80%`. Returns `-` if `volume` is null.
[[nodiscard]] std::string fill_cell(const VolumeUse* volume);

}  // namespace meseta::cli
