// Image logins are the registry credentials for pulling a task's image. A task carries them in the
// secret `container.mesos.image.docker.config`, which both containerizers read.
#pragma once

#include <string>

#include "engine/base/text.hpp"

namespace meseta::api {

// Returns the task payload with the logins added. `config` is the content of Docker's config.json.
// If the task has no image, the payload is returned unchanged.
[[nodiscard]] Text with_image_logins(const Text& payload, const std::string& config);

}  // namespace meseta::api
