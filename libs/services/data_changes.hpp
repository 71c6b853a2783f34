// The changes of data are what a user can do to the volumes of a service, and what they forbid.
#pragma once

#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Refuses a task that could not use the volumes or follow the instances that the service has.
[[nodiscard]] Result<void> check_same_data(const Service& service, const TaskSpec& task);
// A rollback needs no such check: its volumes stay as large as they are.
[[nodiscard]] Result<void> check_no_shrinking(const Service& service, const TaskSpec& task);
// For MoveData, ImportData and ExportData.
[[nodiscard]] Result<std::string> begin_transfer(Service& service, Change::Kind kind,
                                                 const Change::Subject& subject);
// For DeleteData and ForgetData.
[[nodiscard]] Result<std::string> drop_data(Service& service, Change::Kind kind,
                                            const Change::Subject& subject);

}  // namespace meseta::services
