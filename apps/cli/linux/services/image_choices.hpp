// choose_images() is how `meseta up` and `restart` decide which image each name stands for.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// The line with --pull and --docker-registry.
[[nodiscard]] CommandLine with_image_flags(CommandLine line);

// Returns the registry of images whose name has none.
[[nodiscard]] Result<std::string> default_registry_in(const Flags& flags);

// Sets the images of the facts. It asks the registries, and warns of each tag of a new version that
// it cannot resolve.
[[nodiscard]] Result<void> choose_images(const Flags& flags, SchedulerLink& link,
                                         AskedChange& asked);

}  // namespace meseta::cli
