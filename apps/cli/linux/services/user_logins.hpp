// The user's logins are what `docker login` has stored on this machine. `meseta up` can send them
// to a namespace, so that its agents can pull private images.
#pragma once

#include <string>

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// Returns the text of the user's config.json, or an empty text if there is none.
[[nodiscard]] std::string docker_config_of_user();

// Returns the line with --with-registry-auth and --forget-registry-auth.
[[nodiscard]] CommandLine with_login_flags(CommandLine line);

// Refuses these flags. It is for a scheduler with a state folder, which could not seal a login.
[[nodiscard]] Result<void> check_no_login_flags(const Flags& flags);

// Adds to the change what the flags ask for. It warns of each registry for which the user has no
// login.
[[nodiscard]] Result<void> choose_logins(const Flags& flags, SchedulerLink& link,
                                         AskedChange& asked);

}  // namespace meseta::cli
