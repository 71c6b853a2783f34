// How the Engine API names an image to pull, and the login for its registry.
#pragma once

#include <string>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/common/registry_login.hpp"

namespace meseta::docker {

// The path and the query of the request that pulls the image.
[[nodiscard]] std::string pull_target(const ImageReference& image);

// The header line of a pull. Empty: there is no login.
[[nodiscard]] std::string login_header(const RegistryLogin& login, const std::string& registry);

}  // namespace meseta::docker
