// A later feature is a part of a change that a scheduler of an earlier release would silently miss,
// because the encoding of that release does not include it.
#pragma once

#include <string>

#include "services/change.hpp"

namespace meseta {

// Returns the first feature in `change` that `encoding` does not support, in the form that users
// write: a command such as `meseta promote`, or a key of a services file. Returns an empty string
// if all features are supported.
[[nodiscard]] std::string later_feature(const services::Change& change, std::uint32_t encoding);

}  // namespace meseta
