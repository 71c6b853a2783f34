// The tables of use are what `meseta ps` prints of measurements: for instances, and as advice.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/services/services_view.hpp"

namespace meseta::cli {

// Asks the masters for the `use` of these views. `service` can be empty.
[[nodiscard]] Result<void> add_use_to(std::vector<ServicesView>& views, const MasterQuery& masters,
                                      const std::string& service, Detail detail);

// Adds to the detail of each service which of its volumes hold more than their size.
void note_oversized_volumes(ServicesView& view);

// It begins with an empty line. Empty if the service has neither instances nor volumes in use.
[[nodiscard]] std::string use_table(const ServicesView& view,
                                    const services::ServiceStatus& service);
[[nodiscard]] std::string advice_text(const std::vector<ServicesView>& views, bool name_spaces);
[[nodiscard]] std::string advice_json(const std::vector<ServicesView>& views);

}  // namespace meseta::cli
