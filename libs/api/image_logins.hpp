// Image logins are how a task brings the logins for the pull of its image: as the secret
// `container.mesos.image.docker.config`, which both containerizers read.
#pragma once

#include <string>

#include "engine/base/text.hpp"

namespace meseta::api {

// `config` is the text of Docker's config.json. The payload of a task without an image is returned
// as it is.
[[nodiscard]] Text with_image_logins(const Text& payload, const std::string& config);

}  // namespace meseta::api
