// The rule of a time zone is the last line of its file in the system's tzdata (RFC 8536).
#pragma once

#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// For a name such as `Europe/Madrid`. No name leads out of the folder of tzdata.
[[nodiscard]] Result<std::string> zone_rule_of(const std::string& name);

}  // namespace meseta
