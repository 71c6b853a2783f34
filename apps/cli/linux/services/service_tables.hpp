// This file formats the tables that `meseta ps`, `meseta history` and `meseta data list` print. If
// `name_spaces` is true, a table has the namespace as its first column.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/services/services_view.hpp"

namespace meseta::cli {

// Returns the table of services, followed by the tables of volumes and of unknown instances if
// there are any.
[[nodiscard]] std::string services_table(const std::vector<ServicesView>& views, bool name_spaces);
// Returns the table of volumes, including volumes that belong to no known service.
[[nodiscard]] std::string data_table(const std::vector<ServicesView>& views, bool name_spaces);
[[nodiscard]] std::string instances_table(const services::ServiceStatus& service);
// Returns the detail tables of one service: its conditions, volumes, runs, failed instances and
// events. Empty tables are left out.
[[nodiscard]] std::string detail_tables(const services::ServiceStatus& service);
[[nodiscard]] std::string history_table(const services::ServiceStatus& service);

}  // namespace meseta::cli
