// convert_marathon() converts a Marathon group, which is a tree of apps whose ids are paths. It
// also accepts a single app or a list of apps.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Converts the Marathon apps in `root` into the draft of a services file. The namespace is named
// after the path prefix that all app ids share, and each service is named after the rest of its id.
[[nodiscard]] Result<StackDraft> convert_marathon(const ForeignValue& root);

}  // namespace meseta::convert
