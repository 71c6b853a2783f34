// The tables of services are what `meseta ps`, `history` and `data list` print. With
// `name_spaces`, the first column is the namespace.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/services/services_view.hpp"

namespace meseta::cli {

// It is followed by the tables of volumes and of unknown instances, if there are any.
[[nodiscard]] std::string services_table(const std::vector<ServicesView>& views, bool name_spaces);
// With the unknown ones.
[[nodiscard]] std::string data_table(const std::vector<ServicesView>& views, bool name_spaces);
// It is followed by the tables of its volumes and of its runs, if it has any.
[[nodiscard]] std::string instances_table(const services::ServiceStatus& service);
[[nodiscard]] std::string history_table(const services::ServiceStatus& service);

}  // namespace meseta::cli
