// in_previous_release() converts a message to the form in which it arrives if its sender or its
// receiver runs the previous release of Meseta.
#pragma once

#include "engine/event/bodies.hpp"

namespace meseta {

// Returns a copy of the message without the fields that the previous release does not know. Returns
// an empty Body if that release does not know the message at all.
[[nodiscard]] Body in_previous_release(const Body& message, Bodies& bodies);

}  // namespace meseta
