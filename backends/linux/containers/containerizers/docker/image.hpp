// These functions build the parts of a Docker API request that pulls an image: the URL and the
// login header.
#pragma once

#include <string>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/common/registry_login.hpp"

namespace meseta::docker {

// Returns the URL path and query of the request that pulls `image`.
[[nodiscard]] std::string pull_target(const ImageReference& image);

// Returns the HTTP header line that passes `login` with a pull, or an empty string if the login is
// empty.
[[nodiscard]] std::string login_header(const RegistryLogin& login, const std::string& registry);

}  // namespace meseta::docker
