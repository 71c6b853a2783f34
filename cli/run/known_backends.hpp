// The known backends are those that `--backend` can name. Every program has the simulator; main()
// can add others.
#pragma once

#include <span>
#include <string>

#include "planning/run/backend.hpp"

namespace meseta::cli {

std::span<const Backend> backends();
void add_backend(const Backend& backend);
// Null: unknown name.
const Backend* find_backend(const std::string& name);

}  // namespace meseta::cli
