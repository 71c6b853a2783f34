// find_image_user() looks up the user that an image names in the image's own /etc/passwd and
// /etc/group.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

// Returns the ids of `user` in the format of OWNER in init_protocol.hpp. `user` is `USER` or
// `USER:GROUP`, where each part is a name or a number, and empty means root. `layers` holds the
// folders of the image's layers, topmost first.
[[nodiscard]] Result<std::string> find_image_user(const std::string& user,
                                                  const std::vector<std::string>& layers);

}  // namespace meseta
