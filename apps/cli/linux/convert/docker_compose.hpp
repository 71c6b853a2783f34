// Docker's Compose is the program that merges Compose files for Meseta.
//
// It gets copies of the files in a private folder, none of the user's variables, and no engine. Its
// time, its memory and its output are limited.
#pragma once

#include <optional>
#include <string>

#include "model/convert/conversion.hpp"

namespace meseta::cli {

// Returns the merged file, or nothing if neither `docker compose` nor `docker-compose` of version 2
// or later is installed.
[[nodiscard]] Result<std::optional<std::string>> merge_with_compose(
    const convert::MergeRequest& request);

}  // namespace meseta::cli
