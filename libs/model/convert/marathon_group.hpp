// A Marathon group is a tree of apps, whose ids are paths. One app or a list counts as a group,
// too.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// The namespace is named after the path that all apps share, and each service after the rest.
[[nodiscard]] Result<StackDraft> convert_marathon(const ForeignValue& root);

}  // namespace meseta::convert
