// Lets the Docker engine load the image of a container from an archive in --images-dir.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Returns true if the engine has the image afterwards, and false if the folder has no archive with
// that image. The archive is called NAME or NAME.tar, with the tag if `name` has one: loading any
// other archive would move the tags of other images.
[[nodiscard]] Result<bool> load_image(const std::string& folder, const std::string& name,
                                      DockerEngine& engine);

}  // namespace meseta::docker
