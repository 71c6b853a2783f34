// A later feature is a part of a change that a scheduler of an earlier encoding would not see.
#pragma once

#include <string>

#include "services/change.hpp"

namespace meseta {

// The first one, as users write it: `meseta promote`, or a key of services files. Empty: none.
[[nodiscard]] std::string later_feature(const services::Change& change, std::uint32_t encoding);

}  // namespace meseta
