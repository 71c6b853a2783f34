// This file reads the image registry logins that `docker login` has stored on this machine. `meseta
// up` can send them to a namespace, so that agents can pull private images.
#pragma once

#include <string>

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

// Returns the content of the user's Docker config.json, or an empty string if there is none.
[[nodiscard]] std::string docker_config_of_user();

// Returns `line` with --with-registry-auth and --forget-registry-auth added.
[[nodiscard]] CommandLine with_login_flags(CommandLine line);

// Fails if --with-registry-auth or --forget-registry-auth is given. It is used for a scheduler with
// a state folder, which cannot encrypt logins.
[[nodiscard]] Result<void> check_no_login_flags(const Flags& flags);

// Applies --with-registry-auth or --forget-registry-auth to the change `asked`. Prints a warning
// for each registry for which the user has no login.
[[nodiscard]] Result<void> choose_logins(const Flags& flags, SchedulerLink& link,
                                         RequestedChange& asked);

}  // namespace meseta::cli
