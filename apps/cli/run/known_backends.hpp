// The known backends are the backends that `--backend` can select. Every program has the simulator,
// and main() can add other backends.
#pragma once

#include <span>
#include <string>

#include "planning/run/backend.hpp"

namespace meseta::cli {

std::span<const planning::Backend> backends();
void add_backend(const planning::Backend& backend);
// Returns the backend with this name, or null if there is none.
const planning::Backend* find_backend(const std::string& name);

}  // namespace meseta::cli
