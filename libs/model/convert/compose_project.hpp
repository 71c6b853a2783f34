// A Compose project is the services of a Compose file, with what connects them to each other and to
// files: dependencies, variables, volumes and secrets.
#pragma once

#include "model/convert/conversion.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Replaces the variables in `root`.
[[nodiscard]] Result<StackDraft> convert_compose(YamlNode& root, const ForeignFile& file,
                                                 ForeignNotes& notes);

}  // namespace meseta::convert
