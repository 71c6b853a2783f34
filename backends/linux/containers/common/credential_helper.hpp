// A credential helper is a program `docker-credential-NAME` that stores registry logins for Docker.
// The functions in this file ask such a helper for a login.
//
// The helper runs as the caller's user, so only that user's own Docker configuration may name a
// helper. This file is linked into meseta-pull and meseta-docker, so it has few dependencies.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/registry_login.hpp"

namespace meseta {

// Waits for a credential helper to exit, by blocking until its pidfd `process` is readable. If this
// function returns an error, the helper is killed.
using HelperWait = std::function<Result<void>(int process)>;

// Asks the credential helper that `found` names for the login of `registry`, and returns that
// login. Returns `found` itself if it names no helper, or if the helper has no such login. The
// helper's environment contains only `variables`.
[[nodiscard]] Result<RegistryLogin> ask_credential_helper(const RegistryLogin& found,
                                                          const std::string& registry,
                                                          std::vector<std::string> variables,
                                                          const HelperWait& wait);

// Asks the credential helper that `found` names for the login of `registry`. This overload gives
// the helper the environment of this process, and waits at most `seconds_max` seconds.
[[nodiscard]] Result<RegistryLogin> ask_credential_helper(const RegistryLogin& found,
                                                          const std::string& registry,
                                                          int seconds_max);

}  // namespace meseta
