// reason_in_words() explains in plain words why a task has ended.
#pragma once

#include <string>

#include "api/state_changes.hpp"

namespace meseta {

// Returns the words that follow "has ended in the state X", such as " because it was killed for
// exceeding its memory limit (REASON_..., SOURCE_AGENT)". Empty if the change has no reason.
[[nodiscard]] std::string reason_in_words(const api::StateChange& end);

}  // namespace meseta
