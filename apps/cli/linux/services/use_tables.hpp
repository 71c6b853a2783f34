// This file formats the measured resource usage that `meseta ps` prints: a table of instances, and
// advice on resource requests.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/services/services_view.hpp"

namespace meseta::cli {

// Fetches the measured usage from the masters and stores it in the `use` field of each view. If
// `service` is not empty, only that service is needed.
[[nodiscard]] Result<void> add_use_to(std::vector<ServicesView>& views, const MasterQuery& masters,
                                      const std::string& service, Detail detail);

// Appends a note to the `detail` of each service that has a volume with more data than its declared
// size.
void note_oversized_volumes(ServicesView& view);

// Returns the usage table of one service, preceded by an empty line. Returns an empty string if the
// service has neither instances nor volumes in use.
[[nodiscard]] std::string use_table(const ServicesView& view,
                                    const services::ServiceStatus& service);
[[nodiscard]] std::string advice_text(const std::vector<ServicesView>& views, bool name_spaces);
[[nodiscard]] std::string advice_json(const std::vector<ServicesView>& views);

}  // namespace meseta::cli
