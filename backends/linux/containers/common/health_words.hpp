// Health words are the HEALTHCHECK of an image as a list of texts. They begin with the five numbers
// of api/image_check.hpp, in which 0 means Docker's default. The program and its arguments follow.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/resources/json_value.hpp"

namespace meseta {

inline constexpr std::size_t kHealthNumbers = 5;

// `config` is the object `config` of an image, or `Config` of a Docker container. Returns no words
// if it has no check.
[[nodiscard]] std::vector<std::string> health_words_of(const JsonValue& config);

}  // namespace meseta
