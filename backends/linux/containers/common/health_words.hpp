// "Health words" are the HEALTHCHECK of an image, encoded as a list of strings. The list begins
// with the five numbers that api/image_check.hpp describes, where 0 means Docker's default. The
// program and its arguments follow.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/resources/json_value.hpp"

namespace meseta {

inline constexpr std::size_t kHealthNumbers = 5;

// Returns the HEALTHCHECK in `config` as a list of strings, or an empty list if there is no check.
// `config` is the JSON object `config` of an image, or `Config` of a Docker container.
[[nodiscard]] std::vector<std::string> health_words_of(const JsonValue& config);

}  // namespace meseta
