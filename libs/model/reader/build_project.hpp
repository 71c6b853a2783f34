// The keys that `meseta convert` writes so that the data of a Compose project can be found again.
#pragma once

#include "model/reader/build_services.hpp"

namespace meseta {

// `stack` must have its namespace.
void build_project(const scenario::Scenario& from, const Building& building,
                   services::Stack& stack);
// Sets `compose_volumes` and `keeps_size`. `spec` must have its task.
void build_compose_volumes(const scenario::ServiceOrJob& from, bool has_project,
                           const Building& building, services::ServiceSpec& spec);

}  // namespace meseta
