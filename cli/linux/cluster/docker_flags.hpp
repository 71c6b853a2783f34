// docker_of() reads the flags of `meseta execute` that describe a Docker container.
#pragma once

#include <optional>

#include "api/container.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// None: the task needs no such container. Refused: a value is invalid, or there is no image.
[[nodiscard]] Result<std::optional<api::Container>> docker_of(const Flags& flags);

}  // namespace meseta::cli
