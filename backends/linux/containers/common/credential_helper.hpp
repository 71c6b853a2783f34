// A credential helper is a program `docker-credential-NAME` that keeps logins for Docker.
//
// The helper runs as the caller's user, so only that user's own configuration may name one.
// This file is part of meseta-pull and meseta-docker, so it links little.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/registry_login.hpp"

namespace meseta {

// Blocks until the descriptor of a process is readable. If it refuses, the helper is killed.
using HelperWait = std::function<Result<void>(int process)>;

// Returns the login that the helper of `found` has for the registry. Returns `found` itself if it
// names no helper, or if the helper has no such login. The helper gets only `variables`.
[[nodiscard]] Result<RegistryLogin> ask_credential_helper(const RegistryLogin& found,
                                                          const std::string& registry,
                                                          std::vector<std::string> variables,
                                                          const HelperWait& wait);

// This form gives the helper the variables of this process, and waits at most `seconds_max`.
[[nodiscard]] Result<RegistryLogin> ask_credential_helper(const RegistryLogin& found,
                                                          const std::string& registry,
                                                          int seconds_max);

}  // namespace meseta
