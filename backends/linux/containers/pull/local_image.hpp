// find_local_image() looks for an image in the folder --images-dir.
//
// For the image `team/app:1.2`, it tries the files `team/app:1.2`, `team/app:1.2.tar`, `team/app`
// and `team/app.tar`. Each can be an OCI layout (a folder or a tar archive) or an archive from
// `docker save`. If a file has several images, the image with the requested name or tag is chosen.
// If a file has a single image and is named exactly like the requested image, that image is chosen
// regardless of its tag.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/containers/pull/found_image.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Returns the image `name` from `folder`, or nothing if it is not there. `name` is the name as the
// task gave it, and `registry` is the default for names without a registry.
[[nodiscard]] Result<std::optional<FoundImage>> find_local_image(const std::string& folder,
                                                                 const std::string& name,
                                                                 const std::string& registry);

}  // namespace meseta
