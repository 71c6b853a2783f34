// The cells of use are how tables show measured figures. What is not measured is `-`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// `query`: the parameters of kUseRoute. master.body() has the answer afterwards.
[[nodiscard]] Result<std::vector<ServiceUse>> ask_for_use(MasterQuery& master,
                                                          const std::string& query);

// Appends headings to a row, and the cells that belong below them.
void add_use_headings(std::vector<std::string>& row);
void add_use_cells(const std::optional<UseFigures>& figures, std::vector<std::string>& row);
// `820MB/1GB 80%`. It can be null.
[[nodiscard]] std::string fill_cell(const VolumeUse* volume);

}  // namespace meseta::cli
