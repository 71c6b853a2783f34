// Lets the Docker engine pull the image of a container.
//
// The containers of an agent take turns for one image, because registries count each request for a
// manifest. The engine repeats only the download of a layer; other passing errors are repeated
// here.
#pragma once

#include "backends/linux/container/plan.hpp"
#include "backends/linux/containerizers/docker/engine.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Blocks until the engine has the image, or its requests are cancelled.
[[nodiscard]] Result<void> pull_image(const ContainerPlan& plan, DockerEngine& engine);

}  // namespace meseta::docker
