// Encoding is the format of an API message: JSON or protobuf.
#pragma once

#include <cstdint>

namespace meseta::api {

enum class Encoding : std::uint8_t { Json, Protobuf };

}  // namespace meseta::api
