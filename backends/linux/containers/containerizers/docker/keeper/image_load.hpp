// load_image() lets the Docker engine load a container's image from an archive in --images-dir.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Loads the image `name` from an archive in `folder`. Returns true if the Docker engine has the
// image afterwards, and false if the folder has no archive with that image. The archive must be
// called `name` or `name`.tar, including the tag if `name` has one, because loading any other
// archive could reassign the tags of other images.
[[nodiscard]] Result<bool> load_image(const std::string& folder, const std::string& name,
                                      DockerEngine& engine);

}  // namespace meseta::docker
