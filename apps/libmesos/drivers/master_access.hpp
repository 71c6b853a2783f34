// The access to masters is what a driver's arguments and variables say: where they are, and how it
// logs in.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/io/coordination/master_finder.hpp"

namespace meseta::libmesos {

// `credential` is a protobuf. Errors repeat no part of `master` that can be a password.
[[nodiscard]] Result<MasterFinder::Options> master_access(
    const std::string& master, const std::optional<std::string>& credential);

}  // namespace meseta::libmesos
