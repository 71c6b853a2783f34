// These checks refuse a new task that could not use the existing volumes of its service.
#pragma once

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Returns an error if `task` could not use the service's existing volumes, or if it adds `data` to
// a service that runs without data.
[[nodiscard]] Result<void> check_same_data(const Service& service, const TaskSpec& task);
// Returns an error if `task` asks for smaller volumes than the service already has. A rollback
// skips this check, because its volumes keep their current size.
[[nodiscard]] Result<void> check_no_shrinking(const Service& service, const TaskSpec& task);

}  // namespace meseta::services
