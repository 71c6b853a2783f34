// zone_rule_of() looks up the rule of a time zone, which is the last line of the zone's file in the
// system's tzdata (RFC 8536).
#pragma once

#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Returns the rule of the time zone `name`, such as `Europe/Madrid`. The name is validated, so it
// cannot refer to a file outside the tzdata folder.
[[nodiscard]] Result<std::string> zone_rule_of(const std::string& name);

}  // namespace meseta
