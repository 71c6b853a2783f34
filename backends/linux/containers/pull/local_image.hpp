// Finds an image in the folder --images-dir.
//
// The image `team/app:1.2` is looked for as `team/app:1.2`, `team/app:1.2.tar`, `team/app` and
// `team/app.tar`. That is an OCI layout (a folder, or an archive of one) or an archive of
// `docker save`. Of several images in it, the one with that name or tag is meant. A single one is
// meant whatever its tag is, if the file is called as the image that was asked for.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/containers/pull/found_image.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// `name`: as it was given. `registry`: that of names without one. None: it is not there.
[[nodiscard]] Result<std::optional<FoundImage>> find_local_image(const std::string& folder,
                                                                 const std::string& name,
                                                                 const std::string& registry);

}  // namespace meseta
