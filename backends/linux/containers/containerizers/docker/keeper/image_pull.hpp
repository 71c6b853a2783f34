// pull_image() lets the Docker engine pull the image of a container.
//
// The containers of an agent pull the same image one at a time, because registries count each
// request for a manifest. The engine itself retries only the download of a layer, so other
// transient errors are retried here.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/pulled_images.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "engine/base/error.hpp"

namespace meseta::docker {

struct PullOptions {
  bool forced = false;  // If true, the image is pulled even if the Docker engine already has it.
  // The query parameter `&platform=...`, or empty to use the engine's own platform.
  std::string platform;
  // The folder that is searched for an archive of the image before a pull (image_load.hpp). A
  // forced pull does not search it.
  std::string folder;
  // The agent's --docker-registry, which Docker does not use and which only appears in an error
  // message. Empty if the flag is not set.
  std::string unused_registry;
  // The part of the engine's disk to free before the pull, in thousandths. See
  // PulledImages::make_room().
  std::int64_t free_milli = 0;
};

// Returns the record of the images that the container's agent has pulled.
[[nodiscard]] PulledImages pulled_images_of(const ContainerPlan::Docker& container,
                                            DockerEngine& engine);

// Pulls the container's image, and blocks until the Docker engine has it or the requests to the
// engine are cancelled. The error has the kind Denied if the registry requires another login. As
// long as the caller keeps `hold` open, no other pull removes the image to free disk space.
[[nodiscard]] ErrorOr<void> pull_image(const ContainerPlan& plan, const PullOptions& wish,
                                       const init::Ids& owner, DockerEngine& engine,
                                       Descriptor& hold);

}  // namespace meseta::docker
