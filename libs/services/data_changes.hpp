// The changes of data are what a user can do to the volumes of a service.
#pragma once

#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

// For MoveData, ImportData and ExportData.
[[nodiscard]] Result<std::string> begin_transfer(Service& service, Change::Kind kind,
                                                 const Change::Subject& subject);
// For DeleteData and ForgetData.
[[nodiscard]] Result<std::string> drop_data(Service& service, Change::Kind kind,
                                            const Change::Subject& subject);

}  // namespace meseta::services
