// Lets the Docker engine pull the image of a container.
//
// The containers of an agent take turns for one image, because registries count each request for a
// manifest. The engine repeats only the download of a layer; other passing errors are repeated
// here.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/pulled_images.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "engine/base/error.hpp"

namespace meseta::docker {

struct PullWish {
  bool forced = false;          // Even if the engine has the image.
  std::string platform;         // The query `&platform=...`, or empty for the engine's platform.
  std::string folder;           // See image_load.hpp. A forced pull does not look there.
  std::string unused_registry;  // The agent's --docker-registry. Empty if it has none.
  std::int64_t free_milli = 0;  // See PulledImages::make_room().
};

// Returns the images that the agent of this container has pulled.
[[nodiscard]] PulledImages pulled_images_of(const ContainerPlan::Docker& container,
                                            DockerEngine& engine);

// Blocks until the engine has the image, or its requests are cancelled. The error has the kind
// Denied if the registry wants another login. While `hold` stays open, no other pull removes the
// image to make room.
[[nodiscard]] ErrorOr<void> pull_image(const ContainerPlan& plan, const PullWish& wish,
                                       const init::Ids& owner, DockerEngine& engine,
                                       Descriptor& hold);

}  // namespace meseta::docker
