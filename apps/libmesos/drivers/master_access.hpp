// master_access() determines from a driver's arguments and environment variables where the masters
// are and how the driver authenticates.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/io/coordination/master_finder.hpp"

namespace meseta::libmesos {

// Returns the options for finding and contacting the masters. `credential` is a serialized
// Credential message. Error messages never quote a part of `master` that could be a password.
[[nodiscard]] Result<MasterFinder::Options> master_access(
    const std::string& master, const std::optional<std::string>& credential);

}  // namespace meseta::libmesos
