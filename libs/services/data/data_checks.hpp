// The checks of data refuse a task that could not use the volumes that its service has.
#pragma once

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Refuses a task that could not use the volumes or follow the instances that the service has.
[[nodiscard]] Result<void> check_same_data(const Service& service, const TaskSpec& task);
// A rollback needs no such check: its volumes stay as large as they are.
[[nodiscard]] Result<void> check_no_shrinking(const Service& service, const TaskSpec& task);

}  // namespace meseta::services
