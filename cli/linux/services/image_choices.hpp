// choose_images() is how `meseta up` and `restart` decide which image each name stands for.
#pragma once

#include <vector>

#include "backends/linux/services/state_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// The line with --pull and --docker-registry.
[[nodiscard]] CommandLine with_image_flags(CommandLine line);

// Asks the registries, and warns of each tag of a new version that it cannot resolve.
[[nodiscard]] Result<std::vector<services::ChangeFacts::Image>> choose_images(
    const Flags& flags, const StateFolder& folder, const services::Change& change);

}  // namespace meseta::cli
