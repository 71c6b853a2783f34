// This file runs Docker Compose to merge several Compose files into one.
//
// Docker Compose works on copies of the files in a private folder. It has no access to a Docker
// engine, and of the user's environment variables it gets only those that it needs to find its
// plugins. Its run time, memory and output are limited.
#pragma once

#include <optional>
#include <string>

#include "model/convert/conversion.hpp"

namespace meseta::cli {

// Returns the text of the merged file, or nullopt if neither `docker compose` nor `docker-compose`
// is installed in version 2 or later.
[[nodiscard]] Result<std::optional<std::string>> merge_with_compose(
    const convert::MergeRequest& request);

}  // namespace meseta::cli
