// These functions read the keys `project` and `compose_volumes`. `meseta convert` writes these keys
// so that the data of a Compose project can be found again.
#pragma once

#include "model/reader/build_services.hpp"

namespace meseta {

// Reads the `project` key into `stack`. `stack.space` must already be set.
void build_project(const scenario::Scenario& from, const Building& building,
                   services::Stack& stack);
// Sets `spec.compose_volumes` and `spec.keeps_size`. `spec.task` must already be set.
void build_compose_volumes(const scenario::ServiceOrJob& from, bool has_project,
                           const Building& building, services::ServiceSpec& spec);

}  // namespace meseta
