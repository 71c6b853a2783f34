// choose_images() resolves the image names of services to specific images for `meseta up` and
// `meseta restart`.
#pragma once

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// Returns `line` with --pull and --docker-registry added.
[[nodiscard]] CommandLine with_image_flags(CommandLine line);

// Returns the registry to use for image names that do not include a registry.
[[nodiscard]] Result<std::string> default_registry_in(const Flags& flags);

// Sets `asked.facts.images`, and asks the registries for the digests of tags. Prints a warning for
// each tag that a new service version uses and that cannot be resolved.
[[nodiscard]] Result<void> choose_images(const Flags& flags, SchedulerLink& link,
                                         RequestedChange& asked);

}  // namespace meseta::cli
