// Finds the user that an image names, in the files of the image.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

// `user`: `USER` or `USER:GROUP`, each a name or a number; empty: root. `layers`:
// folders, the topmost first. Returns it as OWNER in init_protocol.hpp.
[[nodiscard]] Result<std::string> find_image_user(const std::string& user,
                                                  const std::vector<std::string>& layers);

}  // namespace meseta
