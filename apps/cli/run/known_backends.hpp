// The known backends are those that `--backend` can name. Every program has the simulator; main()
// can add others.
#pragma once

#include <span>
#include <string>

#include "planning/run/backend.hpp"

namespace meseta::cli {

std::span<const planning::Backend> backends();
void add_backend(const planning::Backend& backend);
// Null: unknown name.
const planning::Backend* find_backend(const std::string& name);

}  // namespace meseta::cli
