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
[[nodiscard]] std::string instances_table(const services::ServiceStatus& service);
// Those of its volumes, runs, failed instances and events, if it has any.
[[nodiscard]] std::string past_tables(const services::ServiceStatus& service);
[[nodiscard]] std::string history_table(const services::ServiceStatus& service);

}  // namespace meseta::cli
